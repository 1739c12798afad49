---
# Reboots hosts one at a time, each when all of its services can spare it. Run it again to resume. docs/operations/reboot.md
#   reboot_zone, reboot_host: one or more, comma-separated    reboot_needed=true: only hosts that need it    reboot_all=true: every host
#   reboot_timeout: seconds for a host to boot, and for its services to recover    site_plan_only=true, or --check: only show the plan
- name: Reboot
  ansible.builtin.import_playbook: parts/rollout.yml
  vars:
    rollout_operation: reboot
    rollout_services: []
    rollout_zones: "{{ reboot_zone | default([], true) }}"
    rollout_hosts: "{{ reboot_host | default([], true) }}"
    rollout_timeout: "{{ reboot_timeout | default(600, true) }}"
