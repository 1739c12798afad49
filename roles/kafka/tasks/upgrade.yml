---
# Upgrade to the site's version, one member at a time and the active controller last. A rerun resumes an interrupted upgrade.
- name: Perform a rolling upgrade
  any_errors_fatal: true
  module_defaults:
    holdfast.platform.artifact: "{{ __kafka_artifact }}"
    holdfast.platform.kafka_member: {guard: "{{ __kafka_guard }}", version: "{{ __kafka_version }}"}
  block:
    - name: Check that the cluster is healthy and not newer than the target
      holdfast.platform.kafka_member:
        state: healthy

    - name: Install the new release
      holdfast.platform.artifact:
      register: __kafka_installed

    # The guard finds the servers that still run the old release.
    - name: Restart the servers
      holdfast.platform.member:
        service: kafka
        units: "{{ __kafka_units }}"
        effects: "{{ {__kafka_mirror_unit: 'restart'} if __kafka_mirrors and __kafka_installed.changed else {} }}"
        guard: "{{ __kafka_guard }}"
        timeout: "{{ __kafka_timeout }}"
      register: __kafka_restarted

    - name: Enable the features of the new release
      holdfast.platform.kafka_member:
        state: finalized
      when: kafka_upgrade_finalize | bool
      run_once: true

- name: Record the result of the upgrade
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      members: "{{ ansible_play_hosts | map('extract', hostvars, '__kafka_restarted') | selectattr('changed') | length }}"
      version: "{{ __kafka_version }}"
      finalized: "{{ kafka_upgrade_finalize | bool }}"
  run_once: true
