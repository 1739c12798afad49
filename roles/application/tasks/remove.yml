---
# The proxy stops first, and finishes its requests. The releases and the application's files stay.
- name: Stop the application on the host that leaves
  holdfast.platform.member:
    service: "{{ application_name }}"
    units: "{{ lookup('holdfast.platform.application', application_name, 'units') }}"
    state: stopped
  when: inventory_hostname == remove_host | default('')
  ignore_unreachable: true

- name: Record the removal
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ remove_host | default('') }}"
  run_once: true
