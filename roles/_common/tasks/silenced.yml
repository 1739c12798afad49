---
# Creates or expires a silence from the first reachable Alertmanager host. With `run_once`, an unreachable host would abort the run,
# regardless of `ignore_unreachable`. If that has happened in an earlier task, the batch is empty, although the rescued hosts continue.
- name: Create or expire the Alertmanager silence
  holdfast.platform.silence:
    state: "{{ silenced_state | default('present', true) }}"
    labels: "{{ silenced_labels }}"
    duration: "{{ silenced_for | default('1h', true) }}"
    author: "{{ lookup('holdfast.platform.controller') | split(',') | first }}"
    reason: "{{ silenced_why | default(omit, true) }}"
    needed: "{{ silenced_needed | default(false) }}"
    urls: "{{ lookup('holdfast.platform.hosts', 'alertmanager') | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'alertmanager', 'web')) }}"
    user: "{{ lookup('holdfast.platform.user', 'alertmanager/web', 'admin') }}"
    password: "{{ lookup('holdfast.platform.secret', 'alertmanager/web') }}"
  delegate_to: "{{ item }}"
  loop: "{{ groups['alertmanager'] | default([]) | reject('equalto', remove_host | default('')) }}"
  loop_control: {break_when: not __common_silence_result.unreachable | default(false)}
  when: inventory_hostname == ansible_play_batch | first | default(inventory_hostname)
  ignore_unreachable: true
  any_errors_fatal: false
  register: __common_silence_result

- name: Report the silence result
  ansible.builtin.debug:
    msg: "{{ __common_silence_result.results[-1].msg }}"
  when: __common_silence_result.results | default([]) | rejectattr('skipped', 'defined') | length > 0
  failed_when: silenced_needed | default(false) and __common_silence_result.results[-1].unreachable | default(false)
