---
- name: Put the earlier releases into the mirror
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Fetch the releases
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, tests.lab.keycloak, 26.5.6, 26.7.0]
        chdir: "{{ playbook_dir }}/../.."
      environment: {PYTHONPATH: collections}
      changed_when: false

- name: Converge the site
  ansible.builtin.import_playbook: ../../playbooks/site.yml
