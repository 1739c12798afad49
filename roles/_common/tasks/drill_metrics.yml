---
- name: Record the results for the audit log
  ansible.builtin.set_fact:
    recorded_metrics: "{{ drill_metrics_result.statistics }}" # noqa: var-naming[no-role-prefix]
  when: not ansible_check_mode
  run_once: true

- name: Show the drill results
  ansible.builtin.debug:
    msg: "{{ drill_metrics_result.summary }}"
  when: not ansible_check_mode
  run_once: true
