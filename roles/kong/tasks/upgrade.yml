---
# Rolling upgrade to the latest package that kong_version allows. A rerun resumes an interrupted upgrade.
- name: Validate the Kong variables
  ansible.builtin.import_tasks: main/validate.yml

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
    - name: Download the pinned version
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: fetch_pinned.yml
      vars:
        fetch_pinned_version: "{{ __kong_pin }}"
        fetch_pinned_repository: "{{ __kong_repository }}"

    - name: Refuse to install a version that is too old
      ansible.builtin.assert:
        that: item | split(' ') | last is version(__kong_oldest, '>=')
        fail_msg: "nothing was upgraded: Kong {{ __kong_oldest }} or later is required. Set kong_version: each minor version has its own repository"
        quiet: true
      loop: "{{ fetch_pinned_result.packages }}"
      any_errors_fatal: true

    - name: Upgrade each member in turn
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: upgrade_in_order.yml
      vars:
        # Control planes go first: they must not be older than the data planes. Unlike `union`, `unique` keeps the order.
        upgrade_in_order_members: >-
          {{ (ansible_play_hosts | select('in', groups['kong_database'] | default([])) | list + ansible_play_hosts) | unique(case_sensitive=true) }}

# The package changes the owner of its directories.
- name: Reapply the configuration
  ansible.builtin.import_tasks: main.yml
