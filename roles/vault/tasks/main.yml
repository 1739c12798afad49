---
- name: Install and configure the member
  ansible.builtin.import_tasks: prepare.yml

- name: Start or restart the member
  holdfast.platform.member:
    service: vault
    units: "{{ __vault_units }}"
    effects: "{{ __vault_bundle.effects }}"
    bundles: [vault]
    rollback: "{{ __vault_bundle.rollback }}"
    guard: "{{ __vault_guard }}"
  register: __vault_run

- name: Bootstrap the cluster, or add the empty members
  ansible.builtin.include_tasks: main/cluster.yml
  when: ansible_play_hosts | map('extract', hostvars, ['__vault_unsealed', 'ready']) | reject | list | length > 0 and not ansible_check_mode

- name: Apply the declared state
  ansible.builtin.import_tasks: main/state.yml

# The timer does not fire until the next full hour.
- name: Take the initial backup
  holdfast.platform.restic:
    settings: "{{ __vault_backup }}"
    operation: initial_backup
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  when: "'start ' ~ __vault_backup_timer in __vault_run.steps"
