---
# Makes this inventory's site the active one of its pair. The other site's hosts are never contacted over SSH. docs/operations/standby.md
#   failover_planned: lose no write    failover_fenced: the other site is known to be off
#   site_plan_only, or --check: only show the plan    site_plan_confirmed: skip it    site_result_file: write the result there as JSON
- name: Find the reachable hosts
  ansible.builtin.import_playbook: parts/standby_hosts.yml

- name: Fail over
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'failover') }}"
