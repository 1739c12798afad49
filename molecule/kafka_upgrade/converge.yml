---
- name: Put the earlier release into the mirror
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Fetch the release
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, tests.lab.kafka, 4.3.2]
        chdir: "{{ playbook_dir }}/../.."
      environment: {PYTHONPATH: collections}
      changed_when: false

- name: Converge the site
  ansible.builtin.import_playbook: ../../playbooks/site.yml
