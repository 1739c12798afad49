---
# Rolling upgrade to the latest package that kong_version allows. A rerun resumes an interrupted upgrade.
- name: Validate the Kong variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Configure the repository and pin the version
  holdfast.platform.packages:
    names: [kong]
    repository: "{{ __kong_repository | combine({'refresh': true}) }}"
    pins: {kong: "{{ __kong_pin }}"}
    defer: true
  any_errors_fatal: true
  register: __kong_host

- name: Refuse a preview with an outdated pin or repository
  ansible.builtin.assert:
    that: __kong_host is not changed
    fail_msg: >-
      this host does not have the current kong_version or kong_repository yet, so check mode cannot list the upgrades.
      `holdfast deploy kong` applies a changed value; only the upgrade itself adds a missing repository
    quiet: true
  when: ansible_check_mode
  any_errors_fatal: true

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
      register: __kong_due

    - name: Refuse an upgrade that cannot reach the required version
      ansible.builtin.assert:
        that:
          - not __kong_pin or __kong_target is match('([0-9]+:)?' ~ __kong_pin | regex_escape ~ '([^0-9]|$)')
          - __kong_target | regex_search('[0-9]+[.][0-9]+') is version(__kong_oldest, '>=')
        fail_msg: >-
          nothing was upgraded: {{ 'kong_version is ' ~ __kong_pin if __kong_pin else 'Kong ' ~ __kong_oldest ~ ' or later is required' }}, but
          {{ inventory_hostname }} has {{ __kong_host.versions.kong }} and its package repositories have no newer version that matches.
          Each minor version has its own repository, and Kong cannot be downgraded
        quiet: true
      when: "'kong' in __kong_host.versions"
      any_errors_fatal: true
      vars:
        __kong_target: "{{ __kong_due.packages | map('split', ' ') | map('last') | first | default(__kong_host.versions.kong) }}"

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
