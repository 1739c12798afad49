---
- name: Verify the service
  hosts: NAME
  gather_facts: false
  become: true
  tasks:
    - name: Run the role's health checks
      ansible.builtin.import_role:
        name: holdfast.platform.NAME
        tasks_from: verify.yml
