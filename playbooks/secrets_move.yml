---
# Moves the site's secrets to the backend secrets_move_to (files or kv), and verifies them there. secrets_move_remove=true then deletes them
# from the old backend. secrets_move_replace=true replaces outdated values in the new backend.
- name: Move secrets
  hosts: all
  strategy: linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Copy the secrets and read them back
      holdfast.platform.secrets_move:
        to: "{{ secrets_move_to }}"
        replace: "{{ secrets_move_replace | default(false) | bool }}"
        remove: "{{ secrets_move_remove | default(false) | bool }}"
      register: secrets_moved

    - name: Show the result of the move
      ansible.builtin.debug:
        msg: "{{ {'moved': secrets_moved.moved, 'equal': secrets_moved.equal, 'kept': secrets_moved.kept, 'removed': secrets_moved.removed,
                  'next': secrets_moved.msg | default('')} }}"
      run_once: true
