---
# Takes a backup of each service now. The members' timers take the same backups on a schedule.
- name: Back up the services
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'backup') }}"
