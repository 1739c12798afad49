---
- name: Etcd
  hosts: etcd
  gather_facts: false
  become: true
  tasks:
    - name: Verify etcd
      ansible.builtin.import_role:
        name: holdfast.platform.etcd
        tasks_from: verify.yml

- name: Run the external checks
  ansible.builtin.import_playbook: ../shared/testinfra.yml
