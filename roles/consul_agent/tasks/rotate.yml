---
- name: Apply changes to the site CA and the Consul secrets
  ansible.builtin.import_tasks: main.yml
  when: >-
    (__consul_agent_rotating | length > 0 and consul_agent_rotation_phase in ['added', 'switched', 'retired'])
    or (consul_agent_rotation_phase == 'added' and consul_agent_rotation_due | bool)
