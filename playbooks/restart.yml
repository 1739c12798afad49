---
# Rolling restart of one service: one member at a time under its guard, the leader last. Run it again to resume. docs/operations/reboot.md
#   site_service: the service    restart_zone, restart_host: only these members
#   restart_timeout: seconds for a member to recover    site_plan_only=true, or --check: only show the plan
- name: Restart
  ansible.builtin.import_playbook: parts/rollout.yml
  vars:
    rollout_operation: restart
    rollout_services: "{{ site_service | default([], true) }}"
    rollout_zones: "{{ restart_zone | default([], true) }}"
    rollout_hosts: "{{ restart_host | default([], true) }}"
    rollout_timeout: "{{ restart_timeout | default(600, true) }}"
