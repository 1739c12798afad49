---
# Rolling upgrade to the latest packages. A rerun resumes an interrupted upgrade.
# The migrations of the previous version must be finished before those of a newer version can run.
- name: Finish pending migrations from the previous upgrade
  ansible.builtin.include_tasks: main/finish.yml
  when: __kong_has_database

- name: Upgrade one member at a time
  module_defaults:
    holdfast.platform.upgrade:
      service: kong
      packages: {kong: "{{ __kong_unit }}"}
      units: ["{{ __kong_unit }}"]
      guard: "{{ lookup('holdfast.platform.guard', 'kong', lock=false) }}"
  block:
    - name: Download the new packages
      holdfast.platform.upgrade:
        state: fetched
      any_errors_fatal: true # otherwise the members whose download succeeded would continue

    - name: Upgrade each member in turn
      ansible.builtin.include_tasks: upgrade/member.yml
      # Control planes go first: they must not be older than the data planes. Unlike `union`, `unique` keeps the order.
      loop: "{{ (ansible_play_hosts | select('in', __kong_database_hosts) | list + ansible_play_hosts) | unique(case_sensitive=true) }}"
      loop_control: {loop_var: __kong_current_member}
      when: inventory_hostname == __kong_current_member
      vars:
        __kong_database_hosts: "{{ groups['kong_database'] | default([]) }}"

    - name: Report the upgrade results
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: upgrade_summary.yml
      vars:
        upgrade_summary_results: "{{ ansible_play_hosts | map('extract', hostvars, '__kong_upgraded') }}"

# The package changes the owner of its directories.
- name: Reapply the configuration
  ansible.builtin.import_tasks: main.yml
