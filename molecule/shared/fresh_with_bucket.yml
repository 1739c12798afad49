---
- name: Prepare fresh hosts
  ansible.builtin.import_playbook: fresh.yml

- name: Add the off-site bucket
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Start the bucket
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, tests.lab, bucket]
        chdir: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true
