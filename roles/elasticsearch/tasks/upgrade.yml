---
# Rolling upgrade to the latest packages that elasticsearch_version allows, the master last. A rerun resumes an interrupted upgrade.
- name: Validate the Elasticsearch variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Pin the version
  holdfast.platform.packages:
    names: [elasticsearch]
    pins: {elasticsearch: "{{ __elasticsearch_pin }}"}
    defer: true
  any_errors_fatal: true
  register: __elasticsearch_host

- name: Refuse a preview with an outdated pin
  ansible.builtin.assert:
    that: __elasticsearch_host is not changed
    fail_msg: elasticsearch_version has changed, and check mode cannot apply it. Run `holdfast deploy` first, which upgrades nothing
    quiet: true
  when: ansible_check_mode
  any_errors_fatal: true

- name: Perform a rolling upgrade
  module_defaults:
    holdfast.platform.upgrade:
      service: elasticsearch
      packages: "{{ __elasticsearch_package_units }}"
      units: "{{ __elasticsearch_units }}"
      stops: true
      guard: "{{ __elasticsearch_guard }}"
  block:
    - name: Download the newer packages
      holdfast.platform.upgrade:
        state: fetched
      any_errors_fatal: true # otherwise the other members would upgrade, leaving mixed versions
      register: __elasticsearch_due

    - name: Refuse a pinned version that cannot be installed
      ansible.builtin.assert:
        that: __elasticsearch_target is match(__elasticsearch_pin | regex_escape ~ '([^0-9]|$)')
        fail_msg: >-
          nothing was upgraded: elasticsearch_version is {{ __elasticsearch_pin }}, but {{ inventory_hostname }} has {{ __elasticsearch_target }} and its
          package repositories have no newer version that matches. Elasticsearch cannot be downgraded
        quiet: true
      when: __elasticsearch_pin | length > 0
      any_errors_fatal: true
      vars:
        __elasticsearch_target: >-
          {{ __elasticsearch_due.packages | select('match', 'elasticsearch ') | map('split', ' ') | map('last') | first
          | default(__elasticsearch_host.versions.elasticsearch | default('no package')) }}

    # An interrupted upgrade may have left a member down and replica allocation disabled.
    - name: Ensure that Elasticsearch is running
      holdfast.platform.member:
        service: elasticsearch
        units: "{{ __elasticsearch_units }}"
        ready: "{{ __elasticsearch_ready }}"
        guard: "{{ __elasticsearch_guard }}"
        timeout: 300

    - name: Apply the cluster settings, objects and users
      holdfast.platform.elasticsearch_state:
      module_defaults:
        holdfast.platform.elasticsearch_state: "{{ __elasticsearch_state }}"
      run_once: true

    # The only rollback from a newer version is a snapshot restore.
    - name: Prepare for the new version
      when: __elasticsearch_newer | length > 0
      vars:
        __elasticsearch_newer: >-
          {{ ansible_play_hosts | map('extract', hostvars, ['__elasticsearch_due', 'packages']) | select('defined') | flatten
          | select('match', 'elasticsearch ') }}
      block:
        - name: Check cluster health and index compatibility
          holdfast.platform.elasticsearch_health:
            becomes: "{{ __elasticsearch_newer | first | split(' ') | last }}"
            timeout: 300        # a restarted member may still be recovering shards
          module_defaults:
            holdfast.platform.elasticsearch_health: "{{ __elasticsearch_access }}"
          run_once: true

        - name: Take a pre-upgrade snapshot
          ansible.builtin.include_tasks: backup.yml
          when: __elasticsearch_backups

    - name: Upgrade the members
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: upgraded.yml
      vars:
        upgraded_leads: "{{ __elasticsearch_due.leads }}"
        upgraded_members: "{{ __elasticsearch_names }}"
