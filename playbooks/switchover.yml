---
# Moves the leader of one service to another member. docs/operations/reboot.md
#   site_service: the service    switchover_to: the new leader, by default the best candidate    site_plan_only=true, or --check: only show the plan
- name: Switchover
  ansible.builtin.import_playbook: parts/rollout.yml
  vars:
    rollout_operation: switchover
    rollout_services: "{{ site_service | default([], true) }}"
    rollout_zones: []
    rollout_hosts: []
    rollout_timeout: 300
