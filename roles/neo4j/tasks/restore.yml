---
# The server runs until the backup has been loaded beside its data. After an interruption, rerun the restore.
- name: Record the start time
  ansible.builtin.set_fact:
    __neo4j_started: "{{ now(utc=true).timestamp() }}"

- name: Install and configure Neo4j
  ansible.builtin.import_tasks: prepare.yml

- name: Replace the graph
  vars:
    __neo4j_download: /var/lib/holdfast/backup/neo4j/restore
  block:
    - name: Create the directory for the download
      ansible.builtin.file:
        path: "{{ __neo4j_download }}"
        state: directory
        mode: "0700"

    - name: Download and verify the backup
      holdfast.platform.restic:
        settings: "{{ __neo4j_backup }}"
        operation: restore
        backup: "{{ neo4j_restore_time }}"
        directory: "{{ __neo4j_download }}/backup"
      register: __neo4j_restored

    - name: Load the backup and stop the server
      ansible.builtin.command:
        argv: [/usr/local/lib/holdfast/neo4j/load, "{{ __neo4j_download }}/backup/neo4j.dump"]
      changed_when: true
      register: __neo4j_loaded
  always:
    - name: Delete the download
      ansible.builtin.file:
        path: "{{ __neo4j_download }}"
        state: absent

- name: Start the server
  ansible.builtin.import_tasks: main/start.yml

- name: Record the result of the restore
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      copy: "{{ __neo4j_restored.chosen.id[:8] }}"
      repository: "{{ __neo4j_restored.chosen.repository }}"
      rpo_seconds: "{{ (__neo4j_started | float - __neo4j_restored.chosen.time) | round(1) }}"
      seconds: "{{ (now(utc=true).timestamp() - __neo4j_started | float) | round(1) }}"
      previous_data: "{{ __neo4j_loaded.stdout | default('') }}"

- name: Show the result of the restore
  ansible.builtin.debug:
    var: recorded_metrics
