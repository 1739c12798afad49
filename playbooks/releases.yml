---
# Read-only: an application's releases, and the version on each host. docs/operations/release.md
#   site_service: the application    site_result_file: write the result there as JSON
- name: List the releases of the application
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'releases') }}"
