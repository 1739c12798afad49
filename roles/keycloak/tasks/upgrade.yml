---
# Upgrade to the site's version. If Keycloak's compatibility check allows it, members restart one at a time. Otherwise all of them stop, and the
# database is migrated. A rerun resumes an interrupted upgrade.
- name: Upgrade Keycloak
  vars:
    __keycloak_wanted: "{{ __keycloak_site_version }}"
    __keycloak_builds: "{{ ansible_play_hosts | map('extract', hostvars, '__keycloak_built') }}"
    __keycloak_outdated: "{{ __keycloak_builds | rejectattr('current') | list | length }}"
    __keycloak_stopped: "{{ __keycloak_builds | selectattr('incompatibility') | list | length > 0 }}"
  block:
    - name: Inspect the member
      ansible.builtin.import_tasks: main/inspect.yml

    - name: Require all members
      ansible.builtin.import_tasks: main/require_all.yml

    - name: Refuse a downgrade
      ansible.builtin.assert:
        that: __keycloak_wanted is version(__keycloak_oldest, '>=')
        fail_msg: >-
          keycloak_version: {{ __keycloak_wanted }} is older than the cluster's {{ __keycloak_oldest }}. To go back, run
          `holdfast restore keycloak --to TIME` with a time before the upgrade
        quiet: true
      run_once: true
      any_errors_fatal: true

    - name: Build the new version
      ansible.builtin.import_tasks: main/build.yml

    - name: Back up the database
      ansible.builtin.include_tasks: upgrade/backup.yml
      when: __keycloak_backups and __keycloak_outdated > 0

    - name: Stop all members, if the versions cannot run side by side
      holdfast.platform.member:
        service: keycloak
        units: ["{{ __keycloak_unit }}"]
        state: stopped
      when: __keycloak_stopped
      any_errors_fatal: true

    - name: Back up the last writes
      ansible.builtin.include_tasks: upgrade/backup.yml
      when: __keycloak_backups and __keycloak_stopped

    - name: Start the new version
      ansible.builtin.import_tasks: main/apply.yml

    - name: Record the result of the upgrade
      ansible.builtin.set_fact:
        recorded_metrics: # noqa: var-naming[no-role-prefix]
          members: "{{ __keycloak_outdated }}"
          version: "{{ __keycloak_wanted }}"
          strategy: "{{ 'recreate' if __keycloak_stopped else 'rolling' }}"
          restore_time: "{{ __keycloak_archived.time | default('') }}"
      run_once: true

    - name: Show the result of the upgrade
      ansible.builtin.debug:
        msg: >-
          Keycloak {{ __keycloak_wanted }}: {{ recorded_metrics.members }} members {{ 'would get' if ansible_check_mode else 'got' }} a new build
          {{- '' if ansible_check_mode or not recorded_metrics.members else ' (' ~ recorded_metrics.strategy ~ ')' }}
      run_once: true
