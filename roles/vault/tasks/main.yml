---
- name: Install and configure the member
  ansible.builtin.import_tasks: prepare.yml

# The guard lets no member restart until all others are voters, so those that are down or empty come first.
- name: Start the member if it is down or empty
  holdfast.platform.member: &member
    service: vault
    units: "{{ __vault_units }}"
    effects: "{{ __vault_bundle.effects }}"
    bundles: [vault]
    rollback: "{{ __vault_bundle.rollback }}"
    guard: "{{ __vault_guard }}"
  when: not __vault_unsealed.ready
  register: __vault_started

- name: Bootstrap the cluster, or add the empty members
  ansible.builtin.include_tasks: main/cluster.yml
  when: ansible_play_hosts | map('extract', hostvars, ['__vault_unsealed', 'ready']) | reject | list | length > 0 and not ansible_check_mode

- name: Restart or reload the running member
  holdfast.platform.member: *member
  when: __vault_unsealed.ready
  register: __vault_restarted

- name: Apply the declared state
  ansible.builtin.import_tasks: main/state.yml

# The timer does not fire until the next full hour.
- name: Take the initial backup
  holdfast.platform.restic:
    settings: "{{ __vault_backup }}"
    operation: initial_backup
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  when: "'start ' ~ __vault_backup_timer in (__vault_restarted if __vault_unsealed.ready else __vault_started).steps"
