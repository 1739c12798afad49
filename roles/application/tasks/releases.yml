---
- name: Read the history and the running version
  block:
    - name: Read the history
      holdfast.platform.application:
        name: "{{ application_name }}"
        step: inspect
      register: __application_inspected
  rescue:
    - name: Continue with the other hosts
      ansible.builtin.meta: noop

- name: Format the history
  holdfast.platform.application:
    name: "{{ application_name }}"
    step: report
    survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, '__application_inspected'))) }}"
  run_once: true
  register: __application_reported

- name: Show the history
  ansible.builtin.debug:
    msg: "{{ __application_reported.lines }}"
  when: __application_reported.lines | length > 0
  run_once: true
