---
# Runs on one control plane node for the entire cluster.
- name: Reconcile the nodes and approve their certificates
  holdfast.platform.kubernetes_nodes:
    nodes: "{{ __kubernetes_content_site.nodes }}"
    identities: "{{ __kubernetes_content_site.identities }}"
    wait: "{{ kubernetes_content_nodes_timeout }}"
  run_once: true

- name: Reconcile the managed objects
  run_once: true
  block:
    - name: Apply the managed objects
      holdfast.platform.kubernetes_objects:
        name: "{{ __kubernetes_content_set }}"
        objects: "{{ __kubernetes_content_objects }}"
        wait: "{{ kubernetes_content_timeout }}"
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
      register: __kubernetes_content_applied
  always:
    # The rules outlive the pod, so that a restart lets no traffic through. The shell waits for the process to exit, or it could rewrite them.
    - name: Remove the nftables rules of the pruned kube-network-policies DaemonSet
      ansible.builtin.shell:
        cmd: >-
          timeout 60 sh -c 'while grep -qs "^ *98 " /proc/net/netfilter/nfnetlink_queue; do sleep 1; done'
          && nft "add table inet kube-network-policies; delete table inet kube-network-policies"
      delegate_to: "{{ item }}"
      loop: "{{ __kubernetes_content_names | intersect(groups['all']) if __kubernetes_content_pruned else [] }}"
      changed_when: true
      vars:
        __kubernetes_content_pruned: "{{ 'DaemonSet.apps kube-system/kube-network-policies' in __kubernetes_content_applied.pruned | default([]) }}"
