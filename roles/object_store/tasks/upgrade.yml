---
# Upgrade to the site's version, one member at a time and the leader last. A rerun resumes an interrupted upgrade.
- name: Check that the cluster is healthy and not newer than the target
  holdfast.platform.object_store_health:
    upgrade_to: "{{ lookup('holdfast.platform.artifact', 'seaweedfs') }}"
  module_defaults:
    holdfast.platform.object_store_health: "{{ __object_store_admin_access }}"
  run_once: true
  any_errors_fatal: true

- name: Perform a rolling upgrade
  module_defaults:
    holdfast.platform.artifact:
      names: [seaweedfs]
      url: "{{ object_store_mirror_url }}"
      directory: "{{ mirror_directory | default(omit) }}"
      lock: "{{ mirror_lock | default(omit) }}"
  block:
    - name: Download the new binary
      holdfast.platform.artifact:
        state: fetched
      any_errors_fatal: true

    - name: Activate the new binary
      holdfast.platform.artifact:

    # The guard finds the servers that still run the old binary.
    - name: Restart the servers
      holdfast.platform.member:
        service: object_store
        units: "{{ __object_store_servers }}"
        guard: "{{ __object_store_guard }}"
      register: __object_store_restarted

- name: Record the result of the upgrade
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      members: "{{ ansible_play_hosts | map('extract', hostvars, '__object_store_restarted') | selectattr('changed') | length }}"
      version: "{{ lookup('holdfast.platform.artifact', 'seaweedfs') }}"
  run_once: true
