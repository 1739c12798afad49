---
- name: Require a node, and the service that runs Traefik
  ansible.builtin.fail:
    msg: "kubernetes_gateway: add this service only to Kubernetes nodes, and add kubernetes_apps to the control planes"
  when: "'kubernetes_node' not in group_names or not lookup('holdfast.platform.hosts', 'kubernetes_apps')"

- name: Create the user that owns the key
  ansible.builtin.user:
    name: kubernetes-gateway
    uid: "{{ __kubernetes_gateway_uid }}"
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin

- name: Issue the certificates
  holdfast.platform.certificate:
    service: kubernetes_gateway
    effects: {kubernetes-gateway.service: reload}

- name: Apply the configuration
  holdfast.platform.bundle:
    name: kubernetes_gateway
    defaults: {unit: "{{ __kubernetes_gateway_unit }}", effect: reload}
  register: __kubernetes_gateway_bundle

- name: Make Traefik load the certificate
  holdfast.platform.member:
    service: kubernetes_gateway
    units: ["{{ __kubernetes_gateway_unit }}"]
    effects: "{{ __kubernetes_gateway_bundle.effects }}"
    bundles: [kubernetes_gateway]
