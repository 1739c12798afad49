---
__kubernetes_gateway_unit: kubernetes-gateway.service
__kubernetes_gateway_self: "{{ kubernetes_gateway_members | selectattr('name', 'equalto', inventory_hostname) | first }}"
# Traefik's pods run with this ID, so it is the same on all nodes.
__kubernetes_gateway_uid: 65443
