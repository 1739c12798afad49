---
# Processes one host in a reboot, restart or switchover, and records that in the audit log.
- name: Record the start of the operation
  holdfast.platform.evidence:
    operation: "{{ turn_operation }}"
    service: "{{ turn_plan.service }}"
    outcome: started
    hosts: ["{{ inventory_hostname }}"]
  register: __common_started

- name: Perform the operation
  block:
    - name: Include the steps for {{ inventory_hostname }}
      ansible.builtin.include_tasks:
        file: turn/{{ 'switchover' if turn_operation == 'switchover' else 'outage' }}.yml
  rescue:
    - name: Save the cause of the failure
      ansible.builtin.set_fact:
        __common_cause: "{{ ansible_failed_task.name }}: {{ ansible_failed_result.msg | default('failed') }}"

    - name: Include the cleanup
      ansible.builtin.include_tasks: turn/abort.yml
      when: turn_operation != 'switchover'

- name: Record the end of the operation
  holdfast.platform.evidence:
    id: "{{ __common_started.id }}"
    operation: "{{ turn_operation }}"
    service: "{{ turn_plan.service }}"
    outcome: "{{ 'failed' if __common_cause is defined else 'succeeded' }}"
    hosts: ["{{ inventory_hostname }}"]
    metrics: {host: "{{ inventory_hostname }}"}
    reasons: "{{ {inventory_hostname: __common_cause} if __common_cause is defined else {} }}"

- name: Stop the operation
  ansible.builtin.fail:
    msg: The {{ turn_operation }} stopped at {{ inventory_hostname }}. Rerun the same command to resume.
  when: __common_cause is defined
