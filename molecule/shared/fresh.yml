---
# Every scenario starts with fresh hosts and no secrets.
- name: Remove the lab
  ansible.builtin.import_playbook: ../default/destroy.yml

- name: Create the lab
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Start the hosts of the scenario's site
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, tests.lab, up]
        chdir: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true
