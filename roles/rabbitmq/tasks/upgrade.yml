---
# Newest packages, one member at a time. Run again, it goes on where it was cut off.
- name: Upgrade member by member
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
    __rabbitmq_dues: "{{ ansible_play_hosts | map('extract', hostvars, '__rabbitmq_due') | selectattr('packages', 'defined') }}"
    __rabbitmq_newer: "{{ __rabbitmq_dues | map(attribute='packages') | flatten }}"
  block:
    # First: it refuses an unsupported upgrade path.
    - name: Fetch what is due
      holdfast.platform.upgrade:
        state: fetched
      any_errors_fatal: true # or the members that can would go ahead, and the cluster would have two versions
      register: __rabbitmq_due

    - name: Copy the cluster before its packages change
      ansible.builtin.include_tasks: backup.yml
      when: [__rabbitmq_backups, __rabbitmq_newer | length > 0]

    # A newer version does not start where a flag is off that it takes for granted.
    - name: Turn on the feature flags of today's version
      holdfast.platform.rabbitmq_flags:
        target: "{{ __rabbitmq_newer | select('match', 'rabbitmq-server ') | map('split') | map('last') | first | default('') }}"
      run_once: true
      any_errors_fatal: true

    - name: Upgrade the members
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: upgraded.yml
      vars:
        upgraded_leads: "{{ __rabbitmq_due.leads }}"
        upgraded_members: "{{ rabbitmq_members | map(attribute='name') }}"

    # The package has given its directory back to the service.
    - name: Configure
      ansible.builtin.import_tasks: main/configure.yml

    - name: Turn on the feature flags of the new version
      holdfast.platform.rabbitmq_flags:
      run_once: true

    - name: Rebalance the queue leaders
      holdfast.platform.rabbitmq_member:
        state: rebalanced
      when: rabbitmq_rebalance | bool and __rabbitmq_unit in __rabbitmq_dues | map(attribute='units') | flatten
      run_once: true
