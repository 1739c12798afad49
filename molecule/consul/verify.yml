---
- name: Verify Consul
  hosts: consul
  gather_facts: false
  become: true
  tasks:
    - name: Run the role's checks
      ansible.builtin.import_role:
        name: holdfast.platform.consul
        tasks_from: verify.yml

- name: Run the black-box tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
