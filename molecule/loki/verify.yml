---
- name: Verify Loki
  hosts: loki
  gather_facts: false
  become: true
  tasks:
    - name: Run the checks of the loki role
      ansible.builtin.import_role:
        name: holdfast.platform.loki
        tasks_from: verify.yml

- name: Run the Testinfra tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
