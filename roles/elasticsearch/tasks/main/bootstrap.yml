---
# All declared members are reachable, and none has ever joined a cluster.
- name: Require all members to be in this run
  ansible.builtin.assert:
    that: __elasticsearch_names | difference(ansible_play_hosts) | length == 0
    fail_msg: >-
      no Elasticsearch member has data, and {{ __elasticsearch_names | difference(ansible_play_hosts) | join(', ') }} is not part of this run.
      To bootstrap a new cluster, include all its members in one run (without --limit)
    quiet: true

- name: Refuse to bootstrap if snapshots of a previous cluster exist
  holdfast.platform.elasticsearch_snapshot:
    operation: assert_empty
    directories: "{{ __elasticsearch_own_shared }}"
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  module_defaults:
    holdfast.platform.elasticsearch_snapshot: "{{ __elasticsearch_access }}"
  when: __elasticsearch_own_shared | length > 0 and not __elasticsearch_restoring | default(false)
  any_errors_fatal: true

- name: Bootstrap the master-eligible members
  holdfast.platform.elasticsearch_member:
    name: "{{ inventory_hostname }}"
    initial_masters: "{{ __elasticsearch_masters }}"
  module_defaults:
    holdfast.platform.elasticsearch_member: "{{ __elasticsearch_access }}"
  when: inventory_hostname in __elasticsearch_masters

- name: Apply the settings, objects and users to the new cluster
  holdfast.platform.elasticsearch_state:
  module_defaults:
    holdfast.platform.elasticsearch_state: "{{ __elasticsearch_state }}"
  run_once: true
