---
# A host must never bootstrap a second cluster while its peers have data but are unreachable.
- name: Refuse to bootstrap if another member has data
  ansible.builtin.assert:
    that: __rabbitmq_bootstrap_blockers | length == 0
    fail_msg: >-
      {{ inventory_hostname }} has no data and no RabbitMQ member responds, but these members have data or are not part of this run:
      {{ __rabbitmq_bootstrap_blockers | join(', ') }}.
      To bootstrap a new cluster, include all members in one run (without --limit). For an existing cluster, start the members that have data first.
    quiet: true

- name: Refuse to bootstrap if backups of a previous cluster exist
  holdfast.platform.restic:
    settings: "{{ __rabbitmq_backup }}/settings.json"
    operation: assert_empty
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  when: [__rabbitmq_backups, not __rabbitmq_restoring | default(false)]
  run_once: true

# No member has data, so any of them can bootstrap the cluster.
- name: Select the bootstrap member
  ansible.builtin.set_fact:
    __rabbitmq_bootstrap_member: "{{ __rabbitmq_membership_states | holdfast.platform.bootstrap_host }}"

- name: Allow the bootstrap member to start without data
  holdfast.platform.rabbitmq_member:
    state: bootstrapped
  when: inventory_hostname == __rabbitmq_bootstrap_member

- name: Start the bootstrap member
  holdfast.platform.member:
    service: rabbitmq
    units: ["{{ __rabbitmq_unit }}"]
    ready: "{{ __rabbitmq_ready }}"
    timeout: 300
  when: inventory_hostname == __rabbitmq_bootstrap_member

- name: Prepare the other members to join
  holdfast.platform.rabbitmq_member:
  register: __rabbitmq_member
