---
- name: Prepare fresh hosts
  ansible.builtin.import_playbook: ../shared/fresh.yml

- name: Deploy the site with an earlier release
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Run the release and write data
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, tests.released, deploy]
        chdir: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true
