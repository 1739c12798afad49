---
# On a standby, restores the active site's latest off-site backups of the services that do not stream. docs/operations/standby.md
#   site_service: only these services
- name: Find the reachable hosts
  ansible.builtin.import_playbook: parts/standby_hosts.yml

- name: Restore the active site's backups
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'refresh') }}"
