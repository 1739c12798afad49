---
- name: Destroy
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Save the hosts' journals after a failure
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, tests.tiers.journals, "{{ lookup('env', 'HOLDFAST_REPORTS') }}"]
        chdir: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      when: lookup('env', 'HOLDFAST_REPORTS') | length > 0
      changed_when: false

    - name: Remove the lab
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, tests.lab, down]
        chdir: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      changed_when: true
