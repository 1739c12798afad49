---
- name: Go on with whoever answers
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: leaving.yml
  vars: {leaving_key: elasticsearch_remove_member}

- name: Take it out of the cluster
  module_defaults:
    holdfast.platform.elasticsearch_member: "{{ __elasticsearch_access | combine({'name': elasticsearch_remove_member}) }}"
  block:
    - name: Let the others have what it holds
      holdfast.platform.elasticsearch_member:
        state: leaving
        timeout: "{{ elasticsearch_remove_drain | holdfast.platform.typed('elasticsearch_remove_drain') }}"
      run_once: true

    - name: Stop it on its host
      holdfast.platform.member:
        service: elasticsearch
        units: "{{ __elasticsearch_units }}"
        state: stopped
        # Now it still has copies that nobody else has.
        guard: "{{ omit if ansible_check_mode else __elasticsearch_guard }}"
      when: inventory_hostname == elasticsearch_remove_member

    # Also when it could not be stopped: then it has its place again.
    - name: Let the others forget it
      holdfast.platform.elasticsearch_member:
        state: absent
      run_once: true
      register: __elasticsearch_left

- name: Record what was done
  ansible.builtin.set_fact:
    recorded_figures: # noqa: var-naming[no-role-prefix]
      member: "{{ elasticsearch_remove_member }}"
      members: "{{ __elasticsearch_left.members | join(', ') }}"
  run_once: true
