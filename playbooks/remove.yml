---
# Removes the host `remove_host` from every service's cluster, whether or not it is reachable: holdfast remove data-b1.
# Services run in reverse dependency order, so the host leaves a service before it leaves that service's dependencies.
- name: Remove the host from the selected services
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'remove') }}"
