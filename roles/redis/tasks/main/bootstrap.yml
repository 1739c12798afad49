---
# A host must never bootstrap a second cluster because the members that have data are unreachable.
- name: Refuse to bootstrap if any member has data
  ansible.builtin.assert:
    that: __redis_bootstrap_blockers | length == 0
    fail_msg: >-
      {{ inventory_hostname }} has no data and no Redis member responds, but these members have data or are not part of this run:
      {{ __redis_bootstrap_blockers | join(', ') }}.
      To bootstrap a new cluster, include all members in one run (without --limit). To recover an existing cluster, first start the members that have data.
    quiet: true

- name: Refuse to bootstrap if backups of a previous cluster exist
  holdfast.platform.restic:
    settings: "{{ __redis_backup }}/settings.json"
    operation: assert_empty
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  when: __redis_backups
  run_once: true

- name: Check that at most one server is adopted
  ansible.builtin.assert:
    that: __redis_adopted | length == 0 or (__redis_adopted | length == 1 and not __redis_shards)
    fail_msg: >-
      {{ __redis_adopted | join(', ') }} cannot be adopted: the sentinel topology can adopt the data of only one server, and a Redis Cluster starts empty.
      Load the remaining data with redis-cli
    quiet: true
  run_once: true

# All members are empty, so any of them can be the primary as long as all agree.
- name: Bootstrap the cluster
  holdfast.platform.redis_member:
    primary: "{{ __redis_adopted | first | default(hostvars[__redis_names | first].__redis_member.candidate) }}"
  register: __redis_member

- name: Adopt the data of the existing server
  holdfast.platform.redis_adopt:
    data_dir: "{{ __redis_data }}"
    maxmemory: "{{ redis_maxmemory }}"
  when: inventory_hostname in __redis_adopted
