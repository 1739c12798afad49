---
# Rolling upgrade to the latest package that loki_version allows. A rerun resumes an interrupted upgrade.
- name: Validate the Loki variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Upgrade one member at a time
  module_defaults:
    holdfast.platform.upgrade:
      service: loki
      packages: {loki: "{{ __loki_unit }}"}
      units: ["{{ __loki_unit }}"]
      guard: "{{ __loki_guard }}"
  block:
    - name: Download the pinned version
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: fetch_pinned.yml
      vars:
        fetch_pinned_version: "{{ __loki_pin }}"
        fetch_pinned_repository: "{{ __loki_repository }}"

    - name: Upgrade each member in turn
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: upgrade_in_order.yml
      vars:
        upgrade_in_order_members: "{{ ansible_play_hosts }}"

# The guard does not wait for a member that was down before its turn.
- name: Ensure that Loki is ready
  holdfast.platform.member:
    service: loki
    units: ["{{ __loki_unit }}"]
    ready: "{{ __loki_ready }}"
    guard: "{{ __loki_guard }}"
  throttle: 1
