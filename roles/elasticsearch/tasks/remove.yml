---
- name: Continue with the reachable members only
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: prepare_removal.yml
  vars: {removal_variable: elasticsearch_remove_member}

- name: Remove the member from the cluster
  module_defaults:
    holdfast.platform.elasticsearch_member: "{{ __elasticsearch_access | combine({'name': elasticsearch_remove_member}) }}"
  block:
    - name: Relocate the member's shards and exclude it from voting
      holdfast.platform.elasticsearch_member:
        state: leaving
        timeout: "{{ elasticsearch_remove_drain | holdfast.platform.typed('elasticsearch_remove_drain') }}"
      run_once: true

    - name: Stop Elasticsearch on the removed member
      holdfast.platform.member:
        service: elasticsearch
        units: "{{ __elasticsearch_units }}"
        state: stopped
        # In check mode no shards were relocated, so the member may still hold the only copies.
        guard: "{{ omit if ansible_check_mode else __elasticsearch_guard }}"
      when: inventory_hostname == elasticsearch_remove_member

    # Also runs if the member could not be stopped, which returns it to service.
    - name: Confirm the removal and clear the exclusions
      holdfast.platform.elasticsearch_member:
        state: absent
      run_once: true
      register: __elasticsearch_removal

- name: Record the removal in the audit log
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ elasticsearch_remove_member }}"
      members: "{{ __elasticsearch_removal.members | join(', ') }}"
  run_once: true
