---
# Read-only: the site's secrets with their age and due date, and the rotations in progress.
- name: Secrets
  hosts: all
  strategy: linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: List the secrets
      holdfast.platform.rotation:
        state: listed
      run_once: true
      register: secrets_listed

    - name: Show the list of secrets
      ansible.builtin.debug:
        msg: "{{ secrets_listed.table }}"
      run_once: true
