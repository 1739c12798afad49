---
- name: Verify Redis
  hosts: redis
  gather_facts: false
  become: true
  tasks:
    - name: Run the role's checks
      ansible.builtin.import_role:
        name: holdfast.platform.redis
        tasks_from: verify.yml

- name: Run the Testinfra tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
