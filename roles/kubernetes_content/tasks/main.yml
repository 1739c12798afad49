---
# Of the whole cluster, from one of its control planes.
- name: Reconcile the nodes and approve their certificates
  holdfast.platform.kubernetes_nodes:
    nodes: "{{ __kubernetes_content_site.nodes }}"
    identities: "{{ __kubernetes_content_site.identities }}"
    wait: "{{ kubernetes_content_nodes_timeout }}"
  run_once: true

- name: Bring the content up to date
  run_once: true
  block:
    - name: Apply the content
      holdfast.platform.kubernetes_objects:
        name: "{{ __kubernetes_content_set }}"
        objects: "{{ __kubernetes_content_objects }}"
        wait: "{{ kubernetes_content_timeout }}"
        give_up: "{{ site_give_up | default([]) }}"
      register: __kubernetes_content_applied
  always:
    # They outlive it, so that a restart opens nothing. A shell, to wait for its end first: until then it may write them again.
    - name: Remove the rules of kube-network-policies, which has left
      ansible.builtin.shell:
        cmd: timeout 60 sh -c 'while grep -qs "^ *98 " /proc/net/netfilter/nfnetlink_queue; do sleep 1; done' && nft destroy table inet kube-network-policies
      delegate_to: "{{ item }}"
      loop: "{{ __kubernetes_content_names | intersect(groups['all']) if __kubernetes_content_left else [] }}"
      changed_when: true
      vars:
        __kubernetes_content_left: "{{ 'DaemonSet.apps kube-system/kube-network-policies' in __kubernetes_content_applied.pruned | default([]) }}"
