---
# Sets refresh_backup. Its `imported` is empty unless refresh_service has a newer backup to restore.
- name: Reset the result of the previous service
  ansible.builtin.set_fact:
    refresh_backup: {imported: ""}

- name: Require the standby
  ansible.builtin.import_tasks: refresh_guard.yml

- name: Require the active site's bucket and passphrase
  ansible.builtin.assert:
    that:
      - lookup('holdfast.platform.peer', 'offsite') | length > 0
      - lookup('holdfast.platform.peer', 'secret', refresh_service ~ '/backup') | length > 0
    fail_msg: "{{ site_peer.name }} has no off-site backups of {{ refresh_service }}: it needs that service, and site_offsite in its group_vars/all"
    quiet: true
  run_once: true

- name: Download and verify the active site's latest backup
  holdfast.platform.standby_backup:
    operation: import
    service: "{{ refresh_service }}"
    bucket: "{{ lookup('holdfast.platform.peer', 'offsite') }}"
    passphrase: "{{ lookup('holdfast.platform.peer', 'secret', refresh_service ~ '/backup') }}"
  run_once: true
  register: refresh_imported

- name: Pass the backup to the restore
  ansible.builtin.set_fact:
    refresh_backup: "{{ refresh_imported.backup }}"
