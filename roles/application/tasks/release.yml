---
- name: Release the requested version
  ansible.builtin.import_tasks: release/version.yml
  vars:
    __application_wanted:
      version: "{{ release_version | default('') }}"
      sha256: "{{ release_sha256 | default('') }}"
      source: "{{ release_artifact | default('') }}"
    __application_strategy: "{{ release_strategy | default('') }}"
