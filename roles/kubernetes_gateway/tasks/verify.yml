---
- name: Check that Traefik responds on this node
  holdfast.platform.host_health:
    urls:
      - url: "https://{{ __kubernetes_gateway_self.address }}:{{ kubernetes_gateway_port }}/-/ready"
        ca: /etc/holdfast/ca.crt
        failure_message: this node's Traefik does not respond; see kubectl -n traefik get pods -o wide
