---
# Molecule runs this without the scenario's settings, so the site is unknown here. `prepare` creates the hosts: see shared/fresh.yml.
- name: Create
  hosts: localhost
  connection: local
  gather_facts: false
  tasks: []
