---
- name: Check the node
  holdfast.platform.host_health:
    units: [kubelet.service]
    checks:
      - argv: [kubectl, --kubeconfig, /etc/kubernetes/kubelet.conf, get, node, "{{ inventory_hostname }}", --output, "jsonpath={.metadata.name}"]
        expect: "^{{ inventory_hostname }}$"
        failure_message: this node is not registered in the cluster
