---
# Upgrade to the site's version: take a backup, then restart one server at a time, the leader last. A rerun resumes an interrupted upgrade.
- name: Check that the cluster is healthy
  holdfast.platform.consul_health:
    upgrading: true
  module_defaults:
    holdfast.platform.consul_health: "{{ __consul_access }}"
  run_once: true
  any_errors_fatal: true
  register: __consul_health

- name: Refuse an unsupported version change
  holdfast.platform.consul_info:
    members: "{{ __consul_urls }}"
    kind: server
    version: "{{ __consul_version }}"
    upgrade: true
  run_once: true
  any_errors_fatal: true

- name: Perform a rolling upgrade
  module_defaults:
    holdfast.platform.artifact:
      names: [consul]
      url: "{{ consul_mirror_url }}"
      directory: "{{ mirror_directory | default(omit) }}"
      lock: "{{ mirror_lock | default(omit) }}"
  block:
    - name: Download the new binary
      holdfast.platform.artifact:
        state: fetched
      any_errors_fatal: true # otherwise the other servers would continue, and the cluster would run two versions

    # An older version cannot read the data of a newer one, so a backup is the only way to roll back.
    - name: Back up the cluster before the upgrade
      ansible.builtin.include_tasks: backup.yml
      when: [__consul_backups, __consul_outdated | length > 0]

    - name: Activate the new binary
      holdfast.platform.artifact:
      register: __consul_binary

    # The guard makes the leader wait until the followers have restarted.
    - name: Restart the servers
      holdfast.platform.member:
        service: consul
        units: ["{{ __consul_unit }}"]
        effects: "{{ {__consul_unit: 'restart'} if __consul_binary.binaries or inventory_hostname in __consul_outdated else {} }}"
        guard: "{{ __consul_guard }}"
      register: __consul_restarted

- name: Record the result of the upgrade
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      members: "{{ ansible_play_hosts | map('extract', hostvars, '__consul_restarted') | selectattr('changed') | length }}"
      version: "{{ __consul_version }}"
  run_once: true

- name: Show the result of the upgrade
  ansible.builtin.debug:
    msg: "Consul {{ __consul_version }}: {{ recorded_metrics.members }} servers restarted"
  run_once: true
