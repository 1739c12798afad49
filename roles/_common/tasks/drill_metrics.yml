---
# A drill runs on the first host, without run_once: when such a task fails, Ansible drops the other hosts from all later plays, even after a rescue.
- name: Fail if the host of the drill was lost
  ansible.builtin.fail:
    msg: the host that ran the drill became unreachable
  when: not ansible_check_mode and inventory_hostname == ansible_play_hosts | first and drill_metrics_result.statistics is not defined

- name: Record the results for the audit log
  ansible.builtin.set_fact:
    recorded_metrics: "{{ drill_metrics_result.statistics }}" # noqa: var-naming[no-role-prefix]
  when: drill_metrics_result.statistics is defined

- name: Show the drill results
  ansible.builtin.debug:
    msg: "{{ drill_metrics_result.summary }}"
  when: drill_metrics_result.statistics is defined
