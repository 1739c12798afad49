---
# Runs after the servers, because an agent must never be newer than them. An agent is down for a second, and its services stay registered.
- name: Refuse to upgrade the agents before the servers
  holdfast.platform.consul_info:
    members: "{{ __consul_agent_urls }}"
    kind: agent
    version: "{{ __consul_agent_version }}"
    upgrade: true
  run_once: true
  any_errors_fatal: true
  register: __consul_agent_cluster

- name: Activate the new binary
  holdfast.platform.artifact:
    names: [consul]
    url: "{{ consul_agent_mirror_url }}"
    directory: "{{ mirror_directory | default(omit) }}"
    lock: "{{ mirror_lock | default(omit) }}"
  register: __consul_agent_binary

# An interrupted upgrade may have installed the binary but left the old process running.
- name: Restart the agents that run another version
  holdfast.platform.member:
    service: consul_agent
    units: [consul.service]
    effects: "{{ {'consul.service': 'restart'} if __consul_agent_binary.binaries or __consul_agent_outdated else {} }}"
    ready: "{{ __consul_agent_ready }}"
  vars:
    __consul_agent_outdated: "{{ __consul_agent_cluster.running.get(inventory_hostname) != __consul_agent_version }}"
  throttle: 1
  register: __consul_agent_restarted

- name: Record the result of the upgrade
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      hosts: "{{ ansible_play_hosts | map('extract', hostvars, '__consul_agent_restarted') | selectattr('changed') | length }}"
      version: "{{ __consul_agent_version }}"
  run_once: true
