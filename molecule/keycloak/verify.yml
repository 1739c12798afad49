---
- name: Verify Keycloak
  hosts: keycloak
  gather_facts: false
  become: true
  tasks:
    - name: Run the checks of the keycloak role
      ansible.builtin.import_role:
        name: holdfast.platform.keycloak
        tasks_from: verify.yml

- name: Run the Testinfra tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
