---
# The secrets' versions determine the enabled users and their passwords. During a rotation, both users of a pair are enabled.
- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: elasticsearch
    take_over: "{{ elasticsearch_rotation_take_over }}"
  when: __elasticsearch_rotating | length > 0

# Members reload their certificates when the files change. A change to the keystore or to the JVM's truststore restarts one member at a time.
- name: Update the certificates, the trusted CAs and the object store's key
  ansible.builtin.include_tasks: main.yml
  when: __elasticsearch_renew_certificates or __elasticsearch_renew_s3_key

- name: Write the current credentials to the configuration files
  when: __elasticsearch_rotating | length > 0 and elasticsearch_rotation_phase in ['added', 'switched', 'retired']
  block:
    - name: Read the installed versions
      holdfast.platform.packages:
        names: "{{ __elasticsearch_packages }}"
        defer: true
      register: __elasticsearch_host

    - name: Configure Elasticsearch
      ansible.builtin.import_tasks: main/configure.yml

- name: Restart the exporter with its new password
  holdfast.platform.member:
    service: elasticsearch
    units: ["{{ __elasticsearch_exporter }}"]
    effects: "{{ __elasticsearch_bundle.effects | dict2items | selectattr('key', 'equalto', __elasticsearch_exporter) | items2dict }}"
    bundles: [elasticsearch]
  when: "__elasticsearch_exported and 'elasticsearch/metrics' in __elasticsearch_rotating and elasticsearch_rotation_phase == 'switched'"

- name: Update the application users for this rotation phase
  holdfast.platform.elasticsearch_state:
  module_defaults:
    holdfast.platform.elasticsearch_state: "{{ __elasticsearch_state }}"
  when: __elasticsearch_rotating | length > 0 and elasticsearch_rotation_phase in ['added', 'retired']
  run_once: true

# A member reloads its users file every five seconds.
- name: Check that the new internal passwords are accepted
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __elasticsearch_new }}"
  when: __elasticsearch_new | length > 0
  register: __elasticsearch_accepted
  until: __elasticsearch_accepted is success
  retries: 10
  delay: 2
  vars:
    __elasticsearch_new: "{{ lookup('holdfast.platform.credentials', __elasticsearch_own_credentials, phase='verified', version='next') }}"

# The site's own clients never close their connections, and do not use an application's password.
# `run_once` would abort the run at the first unreachable host. Without an answer, the next task waits for all connections of that host.
- name: List the open connections on the hosts of the site's own clients
  ansible.builtin.command:
    argv: [ss, --no-header, --tcp, --numeric, --processes, state, established, "dport = :{{ lookup('holdfast.platform.port', 'elasticsearch', 'http') }}"]
  loop: "{{ __elasticsearch_own_clients | selectattr('address', 'in', __elasticsearch_draining.hosts) | map(attribute='name') | unique }}"
  delegate_to: "{{ item }}"
  when: inventory_hostname == ansible_play_hosts[0]
  changed_when: false
  failed_when: false
  check_mode: false
  ignore_unreachable: true
  any_errors_fatal: false
  register: __elasticsearch_sockets

- name: Wait for old client connections to close
  holdfast.platform.drain_connections:
    service: elasticsearch
    hosts: "{{ __elasticsearch_draining.hosts }}"
    hosts_since: "{{ __elasticsearch_draining.since }}"
    ignore: >-
      {{ __elasticsearch_sockets.results | default([]) | map(attribute='stdout', default='') | join(' ')
      | regex_findall('([^ ]+ +[^ ]+) +users:[(][(]"(?:' ~ __elasticsearch_own_processes ~ ')"') }}
    timeout: "{{ elasticsearch_rotation_drain | holdfast.platform.typed('elasticsearch_rotation_drain') }}"
  module_defaults:
    holdfast.platform.drain_connections: "{{ __elasticsearch_access }}"
  when: __elasticsearch_draining.hosts | length > 0
  run_once: true

- name: Check that the old internal passwords are rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __elasticsearch_old }}"
  when: __elasticsearch_old | length > 0
  register: __elasticsearch_refused
  until: __elasticsearch_refused is success
  retries: 10
  delay: 2
  vars:
    __elasticsearch_old: "{{ lookup('holdfast.platform.credentials', __elasticsearch_own_credentials, phase='retired', version='retired') }}"
