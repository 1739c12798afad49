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
  hosts: NAME
  gather_facts: false
  become: true
  roles:
    - holdfast.platform.base

- name: Deploy the service
  hosts: NAME
  gather_facts: false
  become: true
  roles:
    - holdfast.platform.NAME
