---
# Molecule runs this without the scenario's settings, so the site is not known here. `prepare` creates the hosts: shared/fresh.yml.
- name: Create
  hosts: localhost
  connection: local
  gather_facts: false
  tasks: []
