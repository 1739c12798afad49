---
# Who may log in, and with which password, follows from the versions of the secrets: in the middle of a rotation both users of a pair may.
- name: Keep other controllers out
  holdfast.platform.rotation:
    state: fenced
    owner: elasticsearch
    take_over: "{{ elasticsearch_rotation_take_over }}"
  when: __elasticsearch_rotating | length > 0

# Members read certificates and trusted roots anew when their files change.
- name: Follow the site's CA
  ansible.builtin.include_tasks: main.yml
  when: __elasticsearch_follows

- name: Let the members and their programs know what counts now
  ansible.builtin.import_tasks: main/configure.yml
  when: __elasticsearch_rotating | length > 0 and elasticsearch_rotation_phase in ['added', 'switched', 'retired']

- name: Let the exporter log in with its new password
  holdfast.platform.member:
    service: elasticsearch
    units: ["{{ __elasticsearch_exporter }}"]
    effects: "{{ __elasticsearch_bundle.effects | dict2items | selectattr('key', 'equalto', __elasticsearch_exporter) | items2dict }}"
    bundles: [elasticsearch]
  when: "__elasticsearch_exported and 'elasticsearch/metrics' in __elasticsearch_rotating and elasticsearch_rotation_phase == 'switched'"

- name: Accept what is used now and next
  holdfast.platform.elasticsearch_state:
  module_defaults:
    holdfast.platform.elasticsearch_state: "{{ __elasticsearch_state }}"
  when: __elasticsearch_rotating | length > 0 and elasticsearch_rotation_phase in ['added', 'retired']
  run_once: true

# A member reads its file of users every five seconds.
- name: Try the members' own new values from here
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

- name: Wait until connections of before are gone
  holdfast.platform.elasticsearch_clients:
    hosts: "{{ __elasticsearch_leaving.hosts }}"
    since: "{{ __elasticsearch_leaving.since }}"
    timeout: "{{ elasticsearch_rotation_drain | holdfast.platform.typed('elasticsearch_rotation_drain') }}"
  module_defaults:
    holdfast.platform.elasticsearch_clients: "{{ __elasticsearch_access }}"
  when: __elasticsearch_leaving.hosts | length > 0
  run_once: true
  vars:
    __elasticsearch_leaving: "{{ lookup('holdfast.platform.elasticsearch_users', elasticsearch_users, drained=true) }}"

- name: Make sure that the members' own old values are refused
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
