---
# etcd itself rejects fewer than five heartbeats, but only after the file has been written (etcd.io, Tuning).
- name: Validate the election timeout
  ansible.builtin.assert:
    that: etcd_election_timeout >= 10 * etcd_heartbeat_interval
    fail_msg: etcd_election_timeout is {{ etcd_election_timeout }} ms; it must be at least 10 * etcd_heartbeat_interval = {{ 10 * etcd_heartbeat_interval }}
    quiet: true

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __etcd_packages }}"
    minimum: "{{ __etcd_minimum }}"

# etcd reloads its certificate and key for each handshake, but reads the trusted CAs only at startup.
- name: Issue the certificates
  holdfast.platform.certificate:
    service: etcd
    trust_effects: {etcd.service: restart}

- name: Apply the configuration
  ansible.builtin.import_tasks: main/files.yml
