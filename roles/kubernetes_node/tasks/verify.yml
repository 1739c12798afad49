---
# Every check runs, even if an earlier one fails.
- name: Run all checks
  block:
    - name: Check the node
      holdfast.platform.host_health:
        units: "{{ __kubernetes_node_units }}"
        settings: "{{ kubernetes_node_sysctl_network | combine(kubernetes_node_sysctl_machine) }}"
        checks:
          - {argv: [/usr/local/bin/ctr, version], expect: "^Server:", failure_message: containerd does not respond}
          - {argv: [swapon, --show, --noheadings], expect: '\A\Z', failure_message: swap is enabled}
          # The kube-network-policies pod is ready even if the kernel rejected its rules.
          - argv: [nft, list, tables]
            expect: "{{ '^table inet kube-network-policies$' if kubernetes_node_network_policies | bool else '' }}"
            failure_message: network policies are not enforced here; see the log of this node's kube-network-policies pod for the cause
          - argv: [sh, -c, "! nft list table inet kube-network-policies > /dev/null 2>&1 || grep -q . /proc/net/netfilter/nfnetlink_queue; echo $?"]
            expect: ^0$
            failure_message: >-
              pods with a network policy get no new connections because kube-network-policies does not run; if it was removed permanently, run:
              nft delete table inet kube-network-policies
        urls:
          - {url: "http://127.0.0.1:10248/healthz", failure_message: the kubelet is not healthy}
          - url: "https://127.0.0.1:{{ kubernetes_node_balancer_port }}/readyz"
            ca: /etc/kubernetes/pki/ca.crt
            failure_message: the load balancer cannot reach a ready API server
  always:
    - name: Check the images
      holdfast.platform.images:
        names: "{{ kubernetes_node_images }}"
        pull: "{{ kubernetes_node_pull }}"
        directory: "{{ mirror_directory | default(omit) }}"
        lock: "{{ mirror_lock | default(omit) }}"
      check_mode: true
      changed_when: false
      register: __kubernetes_node_image_check

    - name: Require all images to be present
      ansible.builtin.assert:
        that: __kubernetes_node_image_check.missing | length == 0
        fail_msg: "images are missing from containerd or have different content: {{ __kubernetes_node_image_check.missing | join(', ') }}; deploy the site"
        quiet: true
