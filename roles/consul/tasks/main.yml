---
- name: Install and configure Consul
  ansible.builtin.import_tasks: prepare.yml

# A server without data waits until it is added to a cluster.
- name: Start or restart the server
  holdfast.platform.member:
    service: consul
    units: "{{ __consul_units }}"
    effects: "{{ __consul_bundle.effects }}"
    bundles: [consul]
    rollback: "{{ __consul_bundle.rollback }}"
    guard: "{{ __consul_guard }}"
  register: __consul_run

- name: Apply the declared state to the cluster
  holdfast.platform.consul_state:
  module_defaults:
    holdfast.platform.consul_state: "{{ __consul_state }}"
  run_once: true
  register: __consul_cluster

- name: Bootstrap the cluster
  ansible.builtin.include_tasks: main/bootstrap.yml
  when: not __consul_cluster.formed and not ansible_check_mode

# The timer does not fire until the next full hour.
- name: Take the initial backup
  holdfast.platform.restic:
    settings: "{{ __consul_backup }}/settings.json"
    operation: initial_backup
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  when: "'start ' ~ __consul_backup_timer in __consul_run.steps"
