---
- name: Apply the configuration
  holdfast.platform.bundle:
    name: kubernetes_worker

- name: Join the cluster
  module_defaults:
    holdfast.platform.kubernetes_member:
      name: "{{ inventory_hostname }}"
      address: "{{ __kubernetes_worker_self.address }}"
      config: "{{ lookup('ansible.builtin.template', __kubernetes_worker_config) }}"
      server: "https://{{ kubernetes_worker_endpoint }}"
      servers: "{{ kubernetes_worker_control_planes | holdfast.platform.endpoints(kubernetes_worker_api_port) }}"
      ca: /etc/holdfast/kubernetes/ca.crt
  block:
    - name: Query the cluster for this node's membership
      holdfast.platform.kubernetes_member:
      register: __kubernetes_worker_member

    - name: Join the node if it is not a member
      ansible.builtin.include_tasks: main/join.yml
      when: __kubernetes_worker_member.standing != 'member'
      vars:
        __kubernetes_worker_states: >-
          {{ ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['__kubernetes_worker_member', 'standing'])) }}
        # Existing members never run the included tasks.
        __kubernetes_worker_requester: "{{ __kubernetes_worker_states | rejectattr(1, 'equalto', 'member') | map('first') | first }}"
