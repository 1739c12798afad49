---
- name: Verify Elasticsearch
  hosts: elasticsearch
  gather_facts: false
  become: true
  tasks:
    - name: Run the role's checks
      ansible.builtin.import_role:
        name: holdfast.platform.elasticsearch
        tasks_from: verify.yml

- name: Run the client tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
