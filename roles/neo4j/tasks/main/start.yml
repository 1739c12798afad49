---
- name: Start or restart the server
  holdfast.platform.member:
    service: neo4j
    units: "{{ __neo4j_units }}"
    effects: "{{ __neo4j_bundle.effects }}"
    bundles: [neo4j]
    rollback: "{{ __neo4j_bundle.rollback }}"
    ready: "{{ __neo4j_ready }}"
  register: __neo4j_run

- name: Give clients time to switch to the new password
  ansible.builtin.wait_for:
    timeout: "{{ neo4j_rotation_drain | holdfast.platform.typed('neo4j_rotation_drain') }}"
  when: lookup('holdfast.platform.credentials', neo4j_users.values() | list, phase='retired') | length > 0

- name: Reconcile the users
  holdfast.platform.neo4j_users:
  module_defaults:
    holdfast.platform.neo4j_users: "{{ __neo4j_accounts }}"
  when: not (ansible_check_mode and 'start neo4j.service' in __neo4j_run.steps)
