---
- name: Demote the leader
  ansible.builtin.file: {path: /var/lib/ticker/leader, state: absent}

- name: Promote the next leader
  ansible.builtin.copy: {dest: /var/lib/ticker/leader, content: "", mode: "0644"}
  delegate_to: "{{ switchover_to | default(groups['ticker'] | reject('equalto', inventory_hostname) | first, true) }}"
