---
# Rolling upgrade to the latest packages that elasticsearch_version allows, the master last. A rerun resumes an interrupted upgrade.
- name: Validate the Elasticsearch variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Perform a rolling upgrade
  module_defaults:
    holdfast.platform.upgrade:
      service: elasticsearch
      packages: "{{ __elasticsearch_package_units }}"
      units: "{{ __elasticsearch_units }}"
      stops: true
      guard: "{{ __elasticsearch_guard }}"
  block:
    - name: Download the pinned version
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: fetch_pinned.yml
      vars:
        fetch_pinned_version: "{{ __elasticsearch_pin }}"
        fetch_pinned_repository: "{{ __elasticsearch_repository }}"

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
          {{ ansible_play_hosts | map('extract', hostvars, ['fetch_pinned_result', 'packages']) | select('defined') | flatten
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
        upgraded_leads: "{{ fetch_pinned_result.leads }}"
        upgraded_members: "{{ __elasticsearch_names }}"
