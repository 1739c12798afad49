---
# Takes the host `remove_host` out of every service's cluster, dead or alive: holdfast remove data-b1.
# The reverse of the catalogue's order: who depends on a service leaves before it.
- name: Every service that has the verb
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'remove') }}"
