---
- name: Include the service's own switchover
  ansible.builtin.include_tasks: handover.yml
  when: turn_plan.role | length > 0
  vars:
    __common_switchover_service: {key: "{{ turn_plan.service }}", value: "{{ turn_plan.role }}"}

- name: Transfer the leadership under the cluster lock
  holdfast.platform.rollout:
    step: switchover
    services: "{{ __common_services }}"
    target: "{{ switchover_to | default('') }}"
  when: turn_plan.role | length == 0
  register: __common_moved

- name: Show the new leader
  ansible.builtin.debug:
    msg: "{{ __common_moved.leaders[turn_plan.service] }} is now the leader of {{ turn_plan.service }}."
  when: turn_plan.role | length == 0
