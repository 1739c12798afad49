---
- name: Logs
  hosts: logs
  gather_facts: false
  become: true
  tasks:
    - name: Verify
      ansible.builtin.import_role:
        name: holdfast.platform.logs
        tasks_from: verify.yml

- name: Collector
  hosts: collector
  gather_facts: false
  become: true
  tasks:
    - name: Verify
      ansible.builtin.import_role:
        name: holdfast.platform.collector
        tasks_from: verify.yml

- name: Look from outside
  ansible.builtin.import_playbook: ../shared/testinfra.yml
