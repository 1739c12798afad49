---
# A failed host stays in the play, so that all hosts roll back together.
- name: Run the step and capture any failure
  when: inventory_hostname in __application_step.hosts and __application_failed | length == 0
  block:
    - name: Create a restore point
      ansible.builtin.include_tasks: restore_point.yml
      when: __application_step.step == 'migrate' and __application_declared.needs | select('match', 'postgresql/') | length > 0

    - name: "{{ __application_step.title }}"
      holdfast.platform.application:
        name: "{{ application_name }}"
        step: "{{ __application_step.step }}"
        percent: "{{ __application_step.percent }}"
        restore_point: "{{ __application_restore_point }}"
  rescue:
    - name: Save the cause of the failure
      ansible.builtin.set_fact:
        __application_failure: "{{ __application_step.title }}: {{ inventory_hostname }}: {{ ansible_failed_result.msg | default('failed') }}"
