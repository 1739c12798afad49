---
# Upgrades to the latest packages, one member at a time. Rerun an interrupted upgrade to resume it.
- name: Perform a rolling upgrade
  module_defaults:
    holdfast.platform.rabbitmq_flags: "{{ __rabbitmq_access | combine({'khepri': rabbitmq_khepri | bool}) }}"
    holdfast.platform.rabbitmq_member: "{{ __rabbitmq_access }}"
    holdfast.platform.upgrade:
      service: rabbitmq
      packages: "{{ __rabbitmq_package_units }}"
      units: "{{ __rabbitmq_units }}"
      guard: "{{ __rabbitmq_guard }}"
      stops: true # Erlang loads modules from disk when it first needs them
  vars:
    __rabbitmq_all_pending: "{{ ansible_play_hosts | map('extract', hostvars, '__rabbitmq_pending') | selectattr('packages', 'defined') }}"
    __rabbitmq_newer: "{{ __rabbitmq_all_pending | map(attribute='packages') | flatten }}"
  block:
    # This comes first, because it refuses an unsupported upgrade path.
    - name: Download the pending packages
      holdfast.platform.upgrade:
        state: fetched
      any_errors_fatal: true # otherwise the other members would continue, leaving the cluster with mixed versions
      register: __rabbitmq_pending

    - name: Back up the definitions before the upgrade
      ansible.builtin.include_tasks: backup.yml
      when: [__rabbitmq_backups, __rabbitmq_newer | length > 0]

    # A newer version does not start if a feature flag that it requires is disabled.
    - name: Enable the feature flags of the current version
      holdfast.platform.rabbitmq_flags:
        target: "{{ __rabbitmq_newer | select('match', 'rabbitmq-server ') | map('split') | map('last') | first | default('') }}"
      run_once: true
      any_errors_fatal: true

    - name: Upgrade the members
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: upgraded.yml
      vars:
        upgraded_leads: "{{ __rabbitmq_pending.leads }}"
        upgraded_members: "{{ rabbitmq_members | map(attribute='name') }}"

    # The package has made the service user the owner of /etc/rabbitmq again.
    - name: Reapply the configuration
      ansible.builtin.import_tasks: main/configure.yml

    - name: Enable the feature flags of the new version
      holdfast.platform.rabbitmq_flags:
      run_once: true

    - name: Rebalance the queue leaders
      holdfast.platform.rabbitmq_member:
        state: rebalanced
      when: rabbitmq_rebalance | bool and __rabbitmq_unit in __rabbitmq_all_pending | map(attribute='units') | flatten
      run_once: true
