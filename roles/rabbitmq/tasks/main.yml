---
- name: Install and configure RabbitMQ
  ansible.builtin.import_tasks: prepare.yml

- name: Deploy the cluster
  module_defaults:
    holdfast.platform.rabbitmq_member: "{{ __rabbitmq_access }}"
    holdfast.platform.rabbitmq_state: "{{ __rabbitmq_declared }}"
  block:
    - name: Check this host's cluster membership
      holdfast.platform.rabbitmq_member:
        limits: "{{ __rabbitmq_limits }}"
        version: "{{ '' if rabbitmq_install_version else __rabbitmq_host.version }}"
      register: __rabbitmq_member

    - name: Bootstrap the cluster
      ansible.builtin.include_tasks: main/bootstrap.yml
      when: __rabbitmq_member.standing in ['unformed', 'founding'] and (__rabbitmq_member.asked or __rabbitmq_bootstrap_blockers | length == 0)

    # This precedes any restart, because the guard refuses while a member is missing.
    - name: Add the new members
      ansible.builtin.include_tasks: main/join.yml
      when: __rabbitmq_joining | length > 0

    - name: Delete undeclared queues that would block the restart
      holdfast.platform.rabbitmq_state:
        only_degraded: true
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
      when: __rabbitmq_restarting
      run_once: true

    - name: Start or restart the member
      holdfast.platform.member:
        service: rabbitmq
        # A backup taken before the restore completes would become the latest backup.
        units: "{{ [__rabbitmq_unit] if __rabbitmq_restoring | default(false) else __rabbitmq_units }}"
        # A new member has already started with the current files.
        effects: >-
          {{ __rabbitmq_bundle.effects | combine({__rabbitmq_unit: 'none'} if __rabbitmq_member.begins else {},
          {__rabbitmq_backup_timer: 'none'} if __rabbitmq_restoring | default(false) else {}) }}
        bundles: [rabbitmq]
        rollback: "{{ __rabbitmq_bundle.rollback }}"
        ready: "{{ __rabbitmq_ready }}"
        guard: "{{ __rabbitmq_guard }}"
        timeout: 300
      register: __rabbitmq_run

    - name: Reconcile queues, policies and users
      holdfast.platform.rabbitmq_state:
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
      run_once: true

    # A member transfers its queue leaders when it stops, and does not get them back.
    - name: Rebalance the queue leaders
      holdfast.platform.rabbitmq_member:
        state: rebalanced
      when:
        - rabbitmq_rebalance | bool
        - __rabbitmq_restarting or 0 < __rabbitmq_joining | length < __rabbitmq_names | length
      run_once: true

    # The timer does not fire until the next full hour.
    - name: Take the initial backup
      holdfast.platform.restic:
        settings: "{{ __rabbitmq_backup }}/settings.json"
        operation: initial_backup
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
      when: "'start ' ~ __rabbitmq_backup_timer in __rabbitmq_run.steps"
