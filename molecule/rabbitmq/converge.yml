---
- name: Prepare the secrets
  hosts: all
  gather_facts: false
  tasks:
    - name: Create the missing secrets
      holdfast.platform.secrets:
        extra: "{{ site_secrets | default({}) }}"
      run_once: true

- name: Apply the base role
  hosts: rabbitmq:backup_store:tier_app      # an application publishes while passwords are rotated
  gather_facts: false
  become: true
  roles:
    - holdfast.platform.base

- name: Deploy the backup stores
  hosts: backup_store
  gather_facts: false
  become: true
  roles:
    - holdfast.platform.backup_store

- name: Deploy etcd
  hosts: etcd
  gather_facts: false
  become: true
  roles:
    - holdfast.platform.etcd

- name: Deploy RabbitMQ
  hosts: rabbitmq
  gather_facts: false
  become: true
  roles:
    - holdfast.platform.rabbitmq
