---
# The secret versions determine the account keys and the host key. During a rotation, an account has two keys.
- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: backup_store
    take_over: "{{ backup_store_rotation_take_over }}"
  when: __backup_store_rotating | length > 0

- name: Install the current and the new keys
  ansible.builtin.include_tasks: main.yml
  when: __backup_store_rotating | length > 0 and backup_store_rotation_phase in ['added', 'switched', 'retired']
