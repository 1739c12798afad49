---
# Upgrades to the version in the lock file: API servers, then kubeadm's in-cluster configuration, then kubelets. A rerun resumes an
# interrupted upgrade.
- name: Check the versions
  holdfast.platform.kubernetes_upgrade:
    state: checked
    version: "v{{ __kubernetes_version }}"
    servers: "{{ kubernetes_members | holdfast.platform.endpoints(kubernetes_api_port) }}"
  any_errors_fatal: true
  delegate_to: "{{ __kubernetes_active_planes[0] }}"
  run_once: true
  register: __kubernetes_pending

- name: Upgrade the cluster
  when: __kubernetes_pending.due
  any_errors_fatal: true
  block:
    - name: Download the binaries and images
      ansible.builtin.include_role:
        name: holdfast.platform.kubernetes_node
        tasks_from: upgrade/download.yml

    # A newer version may write data that an older version cannot read, so a backup is the only rollback.
    - name: Back up the cluster before the upgrade
      ansible.builtin.include_tasks: backup.yml
      when: [__kubernetes_backups, __kubernetes_pending.control_planes | length > 0, inventory_hostname in __kubernetes_active_planes]

    - name: Upgrade the API servers, one at a time
      holdfast.platform.kubernetes_upgrade:
        state: control_plane
        name: "{{ inventory_hostname }}"
        version: "v{{ __kubernetes_version }}"
        address: "{{ __kubernetes_self.address }}"
        config: "{{ lookup('ansible.builtin.template', __kubernetes_config) }}"
        guard: "{{ __kubernetes_guard }}"
      when: [inventory_hostname in __kubernetes_active_planes, __kubernetes_pending.control_planes | length > 0]

    - name: Update kubeadm's in-cluster configuration
      holdfast.platform.kubernetes_upgrade:
        state: cluster
        version: "v{{ __kubernetes_version }}"
        config: "{{ lookup('ansible.builtin.template', __kubernetes_config) }}"
      when: inventory_hostname == __kubernetes_active_planes[0]

    # Hosts run a task in any order, so control plane nodes need a separate task to go first.
    - name: Upgrade the control plane nodes, one at a time
      ansible.builtin.include_role:
        name: holdfast.platform.kubernetes_node
        tasks_from: upgrade.yml
      loop: "{{ __kubernetes_plane_batches }}"
      loop_control: {loop_var: __kubernetes_batch}
      when: inventory_hostname in __kubernetes_batch
      vars:
        upgraded_guard: "{{ __kubernetes_guard }}"

    - name: Upgrade the worker nodes
      ansible.builtin.include_role:
        name: holdfast.platform.kubernetes_node
        tasks_from: upgrade.yml
      loop: "{{ __kubernetes_workers }}"
      loop_control: {loop_var: __kubernetes_batch}
      when: inventory_hostname in __kubernetes_batch

- name: Record the results for the audit log
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      version: "v{{ __kubernetes_version }}"
      control_planes: "{{ __kubernetes_pending.control_planes | length }}"
      nodes: "{{ (__kubernetes_plane_batches + __kubernetes_workers) | flatten | length }}"
  run_once: true

- name: Report the upgrade results
  ansible.builtin.debug:
    msg: "{{ ansible_check_mode | ternary('would upgrade', 'upgraded') }}: {{ recorded_metrics }}"
  run_once: true
