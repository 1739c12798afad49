---
- name: Verify Vault
  hosts: vault
  gather_facts: false
  become: true
  tasks:
    - name: Run the checks of the vault role
      ansible.builtin.import_role:
        name: holdfast.platform.vault
        tasks_from: verify.yml

- name: Run the Testinfra tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  vars:
    testinfra_scenarios: [vault]
