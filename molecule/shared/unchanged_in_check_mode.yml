---
# Check mode on converged hosts must not report changes that a real run would not make.
- name: Verify that check mode reports no changes
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Converge again in check mode
      ansible.builtin.include_tasks: tasks/unchanged.yml
      vars:
        unchanged_options: [--check, --diff]
        unchanged_round_trips: 6
