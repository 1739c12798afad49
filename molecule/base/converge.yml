---
- name: Prepare the secrets
  hosts: all
  gather_facts: false
  tasks:
    - name: Generate the missing secrets
      holdfast.platform.secrets:
        extra: "{{ site_secrets | default({}) }}"
      run_once: true

- name: Apply the base role
  hosts: base
  gather_facts: false
  become: true
  roles:
    - holdfast.platform.base
