---
# Cleanup after a failure. The host may be lost, so its alerts must fire and its clusters must be able to replace its data. A drained node stays cordoned.
- name: Expire the silence of the host's alerts
  ansible.builtin.include_tasks: ../silenced.yml
  vars:
    silenced_labels: "{{ __common_silenced }}"
    silenced_why: "{{ turn_operation }}"
    silenced_state: absent

- name: Undo the preparations from another member
  holdfast.platform.rollout:
    step: abort
    services: ["{{ item.key }}"]
  delegate_to: "{{ item.value }}"
  loop: "{{ __common_turn.helpers | dict2items }}"
  when: turn_operation == 'reboot' and (__common_down is defined or __common_turn.done)
  register: __common_undone
  failed_when: false

- name: Warn about preparations that remain
  ansible.builtin.debug:
    msg: "{{ __common_remaining }}"
  when: __common_remaining | length > 0
  vars:
    __common_remaining: "{{ __common_undone.results | default([]) | selectattr('msg', 'defined') | map(attribute='msg') }}"
