---
# Converges again and asserts that nothing changes and that each service stays within its round-trip budget.
- name: Check idempotence
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Converge again
      ansible.builtin.include_tasks: tasks/unchanged.yml
      vars:
        unchanged_options: []
        unchanged_round_trips: 6         # design section 7
