---
- name: Return to the previous state and capture any failure
  block:
    - name: Return to the current release
      holdfast.platform.application:
        name: "{{ application_name }}"
        step: abort
      register: __application_aborted
  rescue:
    - name: Continue with the other hosts
      ansible.builtin.meta: noop

- name: End the attempt
  vars:
    __application_results: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, '__application_aborted'))) | dict2items }}"
    __application_restored: "{{ __application_results | selectattr('value.serving', 'defined') }}"
    __application_stuck: "{{ __application_results | rejectattr('value.serving', 'defined') | map(attribute='key') }}"
    __application_cause: "{{ (__application_failed | first)['__application_failure'] }}"
  block:
    - name: Record the failure and release the lock
      holdfast.platform.application:
        name: "{{ application_name }}"
        step: finish
        reason: "{{ __application_cause }}"
      when: inventory_hostname in __application_restored[:1] | map(attribute='key')

    - name: Report the failure
      ansible.builtin.fail:
        msg: |-
          {{ __application_cause }}
          {% if __application_restored %}
          Rolled back: {{ __application_restored[0].value.serving or 'no version' }} runs on {{ __application_restored | map(attribute='key') | join(', ') }}.
          {% endif %}
          {% if __application_stuck %}
          Not rolled back: {{ __application_stuck | join(', ') }}. Fix the cause, and run `holdfast deploy {{ application_name }}`.
          {% endif %}
      when: inventory_hostname == (__application_failed | first).inventory_hostname
