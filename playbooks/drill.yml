---
# Tests a restore of the latest backup. Runs only for explicitly selected services.
# PostgreSQL: restores onto hosts that are not members, either the pool `spare` or the group in drill_group.
# Kubernetes: restores on a control plane node, separately from the live cluster, listening only on 127.0.0.1.
- name: Run the restore drills of the selected services
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'drill') }}"
