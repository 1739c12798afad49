---
# The play includes the servers. One of them removes the agent from the cluster, because the agent's host may be dead.
- name: Continue with the reachable hosts only
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: prepare_removal.yml
  vars: {removal_variable: consul_agent_remove_member}

- name: Require a reachable server
  ansible.builtin.assert:
    that: __consul_agent_reachable | length > 0
    fail_msg: no Consul server is part of this run; start one, and rerun without --limit
    quiet: true

- name: Stop the agent
  holdfast.platform.member:
    service: consul_agent
    units: [consul.service]
    state: stopped
  when: [inventory_hostname == consul_agent_remove_member, inventory_hostname not in __consul_agent_urls]

- name: Remove the agent and its services from the cluster
  holdfast.platform.consul_member:
    state: absent
    kind: agent
    name: "{{ consul_agent_remove_member }}"
    members: "{{ __consul_agent_urls }}"
    ca: /etc/holdfast/ca.crt
    tokens: "{{ [consul_agent_management_tokens] | flatten }}"
  when: [inventory_hostname == __consul_agent_reachable | first, consul_agent_remove_member not in __consul_agent_urls]
  register: __consul_agent_removal

- name: Check that the agent name is known
  ansible.builtin.assert:
    that: __consul_agent_removal.changed or consul_agent_remove_member in groups['all'] + __consul_agent_removal.servers
    fail_msg: consul_agent_remove_member is {{ consul_agent_remove_member }}, which is in neither the inventory nor Consul; nothing was changed
    quiet: true
  when: __consul_agent_removal is not skipped

- name: Record the removal
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ consul_agent_remove_member }}"
  run_once: true
