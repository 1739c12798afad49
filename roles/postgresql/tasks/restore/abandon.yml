---
# The member with the latest data starts first. Otherwise another member would become the leader without that data.
- name: Roll back the unfinished restore
  holdfast.platform.postgresql_restore:
    step: abandon
    inspections: "{{ ansible_play_hosts | map('extract', hostvars, '__postgresql_restore_look') | map(attribute='look') }}"
  throttle: 1
