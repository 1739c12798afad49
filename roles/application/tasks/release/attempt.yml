---
- name: Take the lock and plan the steps
  holdfast.platform.application:
    name: "{{ application_name }}"
    step: begin
    release: "{{ __application_release }}"
    strategy: "{{ __application_strategy | default('') }}"
    migration: "{{ release_migration | default('') }}"
  run_once: true
  register: __application_plan

- name: Start the attempt
  ansible.builtin.set_fact:
    __application_failure: ""
    __application_restore_point: ""
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      version: "{{ __application_plan.release.version }}"
      sha256: "{{ __application_plan.release.sha256 }}"
      strategy: "{{ __application_plan.strategy }}"
  run_once: true

- name: Run the steps
  ansible.builtin.include_tasks: step.yml
  loop: "{{ [] if ansible_check_mode else __application_plan.steps }}"
  loop_control: {loop_var: __application_step, label: "{{ __application_step.title }}"}

- name: Show the result
  ansible.builtin.debug:
    msg: >-
      {{ __application_plan.lines if ansible_check_mode
         else application_name ~ ' runs ' ~ __application_plan.release.version ~ ' on ' ~ ansible_play_hosts | join(', ') }}
  when: __application_failed | length == 0
  run_once: true

- name: Roll back after a failure
  ansible.builtin.include_tasks: abort.yml
  when: __application_failed | length > 0
