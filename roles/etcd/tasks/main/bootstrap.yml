---
# The host joins as a learner and is promoted once it has caught up. An interrupted join resumes here.
- name: Join the live cluster
  holdfast.platform.etcd_member:
    state: present
    name: "{{ inventory_hostname }}"
    peer_url: "{{ __etcd_peer_url }}"
    data_dir: "{{ __etcd_data }}"
    token: "{{ etcd_cluster_name }}"
  when: __etcd_joins
  throttle: 1

# The members of a new cluster start together. A host must never bootstrap a second cluster while its peers have data but are unreachable.
- name: Refuse to bootstrap if another member has data
  ansible.builtin.assert:
    that: __etcd_nonempty_or_absent | length == 0
    fail_msg: >-
      {{ inventory_hostname }} has no data and no etcd member with a leader responds, but these members have data or are not part of this run:
      {{ __etcd_nonempty_or_absent | join(', ') }}.
      To bootstrap a new cluster, run for all members at once (without --limit). An existing cluster must first regain its quorum.
    quiet: true
  when: not __etcd_joins

- name: Refuse to bootstrap if backups of a previous cluster exist
  holdfast.platform.restic:
    settings: "{{ __etcd_backup }}/settings.json"
    operation: assert_empty
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  when: [not __etcd_joins, __etcd_backups]
  run_once: true

- name: Bootstrap the cluster
  holdfast.platform.etcd_member:
    state: bootstrapped
    name: "{{ inventory_hostname }}"
    peer_url: "{{ __etcd_peer_url }}"
    data_dir: "{{ __etcd_data }}"
    token: "{{ etcd_cluster_name }}"
    members: "{{ dict(etcd_members | map(attribute='name') | zip(etcd_members | holdfast.platform.endpoints(etcd_peer_port))) }}"
  when: not __etcd_joins
