---
- name: Prepare fresh hosts
  ansible.builtin.import_playbook: ../shared/fresh.yml

- name: Build the example
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Build the first version
      ansible.builtin.command:
        argv: [examples/shop/build.sh, 1.0.0, "inventories/{{ lookup('env', 'HOLDFAST_SITE') }}/files/dist"]
        chdir: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true
