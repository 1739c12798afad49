---
- name: Install and configure etcd
  ansible.builtin.import_tasks: prepare.yml

- name: Start and configure the cluster
  module_defaults:
    group/holdfast.platform.etcd: "{{ __etcd_access }}"
  block:
    - name: Query the membership state of this host
      holdfast.platform.etcd_member:
        name: "{{ inventory_hostname }}"
        peer_url: "{{ __etcd_peer_url }}"
        data_dir: "{{ __etcd_data }}"
      register: __etcd_member

    - name: Bootstrap or join the cluster
      ansible.builtin.include_tasks: main/bootstrap.yml
      when: __etcd_member.standing != 'member'

    - name: Start or restart the member
      holdfast.platform.member:
        service: etcd
        units: "{{ __etcd_units }}"
        # A member that has just bootstrapped or joined already started with the current files.
        effects: "{{ __etcd_bundle.effects | combine({} if __etcd_member.standing == 'member' else {__etcd_unit: 'none'}) }}"
        bundles: [etcd]
        rollback: "{{ __etcd_bundle.rollback }}"
        ready:
          url: "https://{{ __etcd_self.address }}:{{ etcd_client_port }}/health"
          ca: "{{ __etcd_login.ca }}"
          certificate: "{{ __etcd_login.certificate }}"
          key: "{{ __etcd_login.key }}"
        guard: "{{ __etcd_guard }}"
      register: __etcd_run

    - name: Reconcile the users
      ansible.builtin.import_tasks: main/users.yml

    # The timer first fires at the next full hour.
    - name: Take the initial backup
      holdfast.platform.restic:
        settings: "{{ __etcd_backup }}/settings.json"
        operation: initial_backup
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
      when: "'start ' ~ __etcd_backup_timer in __etcd_run.steps"
