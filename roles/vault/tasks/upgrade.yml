---
# Upgrade to the latest package that vault_version allows: take a backup, then the standbys, then the active member. A rerun resumes an
# interrupted upgrade.
- name: Check that the cluster is healthy
  holdfast.platform.vault_health:
    upgrading: true
  module_defaults:
    holdfast.platform.vault_health: "{{ __vault_access }}"
  run_once: true
  any_errors_fatal: true
  register: __vault_health

- name: Upgrade one member at a time
  module_defaults:
    holdfast.platform.upgrade:
      service: vault
      packages: "{{ {vault_product: __vault_unit} }}"
      units: ["{{ __vault_unit }}"]
      guard: "{{ __vault_guard }}"
  block:
    - name: Download the pinned version
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: fetch_pinned.yml
      vars:
        fetch_pinned_version: "{{ __vault_pin }}"
        fetch_pinned_repository: "{{ __vault_repository }}"

    # An older version may not read the data of a newer one, so a backup is the only way to roll back.
    - name: Back up the cluster before the upgrade
      ansible.builtin.include_tasks: backup.yml
      when: [__vault_backups, "ansible_play_hosts | map('extract', hostvars, ['fetch_pinned_result', 'packages']) | select | list | length > 0"]

    - name: Upgrade each member in turn
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: upgrade_in_order.yml
      vars:
        upgrade_in_order_members: >-
          {{ ansible_play_hosts | reject('eq', __vault_health.active) | list + ansible_play_hosts | select('eq', __vault_health.active) | list }}
