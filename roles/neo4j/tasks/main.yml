---
- name: Install and configure Neo4j
  ansible.builtin.import_tasks: prepare.yml

- name: Refuse an empty database if backups of a previous one exist
  holdfast.platform.restic:
    settings: "{{ __neo4j_backup }}"
    operation: assert_empty
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  when: __neo4j_repositories | length > 0 and __neo4j_installed.holding | length == 0

- name: Start the server
  ansible.builtin.import_tasks: main/start.yml

- name: Take the initial backup
  holdfast.platform.restic:
    settings: "{{ __neo4j_backup }}"
    operation: initial_backup
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  when: >-
    __neo4j_repositories | length > 0 and (__neo4j_installed.holding | length == 0 or 'start holdfast-backup-neo4j.timer' in __neo4j_run.steps)
