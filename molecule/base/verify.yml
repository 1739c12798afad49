---
- name: Verify the base role
  hosts: base
  gather_facts: false
  become: true
  tasks:
    - name: Run the role's health checks
      ansible.builtin.import_role:
        name: holdfast.platform.base
        tasks_from: verify.yml

- name: Run the Testinfra tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
