---
- name: Apply the configuration
  ansible.builtin.import_tasks: prepare.yml

- name: Run the control plane
  module_defaults:
    holdfast.platform.kubernetes_member:
      name: "{{ inventory_hostname }}"
      address: "{{ __kubernetes_self.address }}"
      config: "{{ lookup('ansible.builtin.template', __kubernetes_config) }}"
      server: "{{ __kubernetes_server }}"
      servers: "{{ kubernetes_members | holdfast.platform.endpoints(kubernetes_api_port) }}"
      control_plane: true
      guard: "{{ __kubernetes_guard }}"
      renew_days: "{{ kubernetes_certificate_renew_days }}"
      api_names: "{{ kubernetes_api_names }}"
      units: "{{ __kubernetes_units }}"
      effects: "{{ __kubernetes_bundle.effects }}"
      bundles: [kubernetes]
  block:
    - name: Converge the control plane on existing members
      holdfast.platform.kubernetes_member:
      register: __kubernetes_member

    - name: Bootstrap a new cluster or join the existing cluster
      ansible.builtin.include_tasks: main/bootstrap.yml
      when: __kubernetes_member.standing != 'member'

    # The timer does not fire until the next full hour.
    - name: Take the initial backup
      holdfast.platform.restic:
        settings: "{{ __kubernetes_settings }}"
        operation: initial_backup
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
      when: __kubernetes_backups and (__kubernetes_member.standing != 'member' or 'start ' ~ __kubernetes_backup_timer in __kubernetes_member.steps)
