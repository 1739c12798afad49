---
# An agent with data keeps its version until an upgrade. A new one gets the version of the servers.
- name: Find the version to install
  holdfast.platform.consul_info:
    members: "{{ __consul_agent_urls }}"
    kind: agent
    version: "{{ __consul_agent_version }}"
  register: __consul_agent_host

- name: Install the binary
  holdfast.platform.artifact:
    names: [consul]
    url: "{{ consul_agent_mirror_url }}"
    directory: "{{ mirror_directory | default(omit) }}"
    lock: "{{ lookup('holdfast.platform.consul_lock', __consul_agent_host.install) }}"
  when: __consul_agent_host.install | length > 0

- name: Create the consul user
  holdfast.platform.packages:
    names: []
    users: [consul]

- name: Issue the certificate
  holdfast.platform.certificate:
    service: consul_agent
    effects: {consul.service: reload}

- name: Apply the configuration
  holdfast.platform.bundle:
    name: consul_agent
    files: "{{ __consul_agent_files }}"
    directories: {/var/lib/consul: {owner: consul, group: consul, mode: "0700"}}
    validate: [[/usr/local/bin/consul, validate, /etc/consul.d]]
  register: __consul_agent_bundle

- name: Start or restart the agent
  holdfast.platform.member:
    service: consul_agent
    units: [consul.service]
    effects: "{{ __consul_agent_bundle.effects }}"
    bundles: [consul_agent]
    rollback: "{{ __consul_agent_bundle.rollback }}"
    ready: "{{ __consul_agent_ready }}"
  # Running agents restart one at a time. Ansible evaluates this even when a rotation skips the tasks above.
  throttle: "{{ ('restart' in (__consul_agent_bundle.effects | default({})).values() and not __consul_agent_host.install) | int }}"
