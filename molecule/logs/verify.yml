---
- name: Verify the logs service
  hosts: logs
  gather_facts: false
  become: true
  tasks:
    - name: Run the checks of the logs role
      ansible.builtin.import_role:
        name: holdfast.platform.logs
        tasks_from: verify.yml

- name: Verify the collector
  hosts: collector
  gather_facts: false
  become: true
  tasks:
    - name: Run the checks of the collector role
      ansible.builtin.import_role:
        name: holdfast.platform.collector
        tasks_from: verify.yml

- name: Run the Testinfra tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
