---
# A server with data keeps its version until an upgrade. A new one gets the version of the cluster.
- name: Find the version to install
  holdfast.platform.consul_info:
    members: "{{ __consul_urls }}"
    kind: server
    version: "{{ __consul_version }}"
  register: __consul_host

- name: Install the binary
  holdfast.platform.artifact:
    names: [consul]
    url: "{{ consul_mirror_url }}"
    directory: "{{ mirror_directory | default(omit) }}"
    lock: "{{ lookup('holdfast.platform.consul_lock', __consul_host.install) }}"
  when: __consul_host.install | length > 0

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __consul_packages }}"
    users: [consul]

- name: Issue the certificates
  holdfast.platform.certificate:
    service: consul
    certificates: "{{ __consul_certificates }}"
    effects: {consul.service: reload}

- name: Apply the configuration
  ansible.builtin.import_tasks: main/configure.yml
