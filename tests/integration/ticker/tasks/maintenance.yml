---
- name: Log the maintenance
  ansible.builtin.lineinfile: {path: /var/lib/ticker/maintenance, line: "{{ maintenance_state }}", create: true, mode: "0644"}
