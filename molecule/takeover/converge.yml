---
- name: Upgrade the site to the current code
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Deploy twice with the release's inventory
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, tests.released, upgrade]
        chdir: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true
      register: takeover_upgrade

    - name: Show the changes of the first run
      ansible.builtin.debug:
        msg: "{{ takeover_upgrade.stdout_lines }}"
