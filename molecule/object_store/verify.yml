---
- name: Verify the object store
  hosts: object_store
  gather_facts: false
  become: true
  tasks:
    - name: Run the checks of the object_store role
      ansible.builtin.import_role:
        name: holdfast.platform.object_store
        tasks_from: verify.yml

- name: Run the Testinfra tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
