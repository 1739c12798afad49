---
# Each is asked, whatever was wrong before.
- name: Check all of it
  block:
    - name: Check the node
      holdfast.platform.host_health:
        units: "{{ __kubernetes_node_units }}"
        settings: "{{ kubernetes_node_sysctl_network | combine(kubernetes_node_sysctl_machine) }}"
        checks:
          - {argv: [/usr/local/bin/ctr, version], expect: "^Server:", says: containerd does not answer}
          - {argv: [swapon, --show, --noheadings], expect: '\A\Z', says: swap is on}
          # Its pod counts as ready also where the kernel has refused its rules.
          - argv: [nft, list, tables]
            expect: "{{ '^table inet kube-network-policies$' if kubernetes_node_network_policies | bool else '' }}"
            says: network policies are not enforced here; the log of this node's pod of kube-network-policies says why
          - argv: [sh, -c, "! nft list table inet kube-network-policies > /dev/null 2>&1 || grep -q . /proc/net/netfilter/nfnetlink_queue; echo $?"]
            expect: ^0$
            says: >-
              pods with a network policy get no new connections, for kube-network-policies does not run; if it has left for good:
              nft delete table inet kube-network-policies
        urls:
          - {url: "http://127.0.0.1:10248/healthz", says: the kubelet is not healthy}
          - url: "https://127.0.0.1:{{ kubernetes_node_balancer_port }}/readyz"
            ca: /etc/kubernetes/pki/ca.crt
            says: the balancer reaches no control plane that is ready
  always:
    - name: Check the images
      holdfast.platform.images:
        names: "{{ kubernetes_node_images }}"
        pull: "{{ kubernetes_node_pull }}"
        directory: "{{ mirror_directory | default(omit) }}"
        lock: "{{ mirror_lock | default(omit) }}"
      check_mode: true
      changed_when: false
      register: __kubernetes_node_checked

    - name: Make sure that they are all there
      ansible.builtin.assert:
        that: __kubernetes_node_checked.missing | length == 0
        fail_msg: "containerd lacks {{ __kubernetes_node_checked.missing | join(', ') }}, or has something else of these names; run the site"
        quiet: true
