---
- name: Install and configure Redis
  ansible.builtin.import_tasks: prepare.yml

- name: Deploy the cluster
  module_defaults:
    holdfast.platform.redis_member: "{{ __redis_member_access }}"
    holdfast.platform.redis_shards: "{{ __redis_cluster_access }}"
    holdfast.platform.redis_state: "{{ __redis_member_access }}"
  block:
    - name: Check the membership status of this host
      holdfast.platform.redis_member:
      register: __redis_member

    - name: Bootstrap the cluster
      ansible.builtin.include_tasks: main/bootstrap.yml
      when: __redis_member.standing == 'unformed' and (__redis_member.asked or __redis_bootstrap_blockers | length == 0)

    - name: Add the new members before the others restart
      ansible.builtin.include_tasks: main/join_shards.yml
      when: __redis_shards and not ansible_check_mode and __redis_joins_and_restarts

    - name: Start or restart the member
      holdfast.platform.member:
        service: redis
        units: "{{ __redis_units }}"
        effects: "{{ __redis_bundle.effects | combine(__redis_member.effects) }}"
        bundles: [redis]
        rollback: "{{ __redis_bundle.rollback }}"
        guard: "{{ __redis_guard }}"
      register: __redis_run

    # Restarts cause switchovers, so one zone may now have too many primaries.
    - name: Reconcile the shards
      holdfast.platform.redis_shards:
      when: __redis_shards and (__redis_changes | select('true') | length > 0)
      run_once: true
      vars:
        __redis_changes: >-
          {{ (__redis_in_run | map(attribute='__redis_member.pending', default=false))
          + (__redis_in_run | map(attribute='__redis_run.changed', default=false)) }}

    - name: Reconcile users, settings and the Sentinel
      holdfast.platform.redis_state:
        settings: "{{ __redis_dynamic }}"

    # The timer does not fire until the next full hour.
    - name: Take the initial backup
      holdfast.platform.restic:
        settings: "{{ __redis_backup }}/settings.json"
        operation: initial_backup
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
      when: "'start ' ~ __redis_backup_timer in __redis_run.steps"
