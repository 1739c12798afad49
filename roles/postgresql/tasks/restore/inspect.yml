---
- name: Show how to inspect the data and continue
  ansible.builtin.debug:
    msg: >-
      {{ __postgresql_restore_plan.operation.host }} has reached the recovery target and is read-only and closed to clients. Inspect it on that host:
      sudo -u postgres psql -h /run/holdfast-postgresql-restore -p {{ postgresql_server_port }}.
      To promote it, rerun the command without postgresql_restore_inspect. To roll back, rerun with postgresql_restore_abandon=true.
  run_once: true
