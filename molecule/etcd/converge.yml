---
- name: Prepare the secrets
  hosts: all
  gather_facts: false
  tasks:
    - name: Create the missing secrets
      holdfast.platform.secrets:
        extra: "{{ site_secrets | default({}) }}"
      run_once: true

- name: Base
  hosts: etcd:backup_store
  gather_facts: false
  become: true
  roles:
    - holdfast.platform.base

- name: Backup store
  hosts: backup_store
  gather_facts: false
  become: true
  roles:
    - holdfast.platform.backup_store

- name: Etcd
  hosts: etcd
  gather_facts: false
  become: true
  roles:
    - holdfast.platform.etcd
