---
# Builds the version `__keycloak_wanted`. By default that is the cluster's, because a newer member would migrate the database.
- name: Build Keycloak beside the running server
  any_errors_fatal: true
  module_defaults:
    holdfast.platform.keycloak_member: "{{ __keycloak_build }}"
  vars:
    __keycloak_answers: "{{ __keycloak_outside.results | default([]) | selectattr('item', 'defined') | rejectattr('skip_reason', 'defined') }}"
    __keycloak_versions: "{{ (__keycloak_deployed + __keycloak_answers | map(attribute='deployed', default='') | select | list) | unique }}"
    __keycloak_unreachable: "{{ __keycloak_answers | rejectattr('deployed', 'defined') | map(attribute='item') }}"
    __keycloak_version: "{{ __keycloak_wanted | default(__keycloak_versions | first | default(__keycloak_site_version)) }}"
  block:
    - name: Read the version of the members outside this run
      holdfast.platform.keycloak_member: {state: inspected, providers: []}
      delegate_to: "{{ item }}"
      loop: "{{ __keycloak_names | reject('in', ansible_play_hosts) }}"
      when: __keycloak_deployed | length == 0
      ignore_unreachable: true
      any_errors_fatal: false
      register: __keycloak_outside

    - name: Refuse to guess the version of the cluster
      ansible.builtin.assert:
        that: __keycloak_wanted is defined or __keycloak_versions | length == 1 or not (__keycloak_versions or __keycloak_unreachable)
        fail_msg: >-
          {{ 'the members have the versions ' ~ __keycloak_versions | join(' and ') ~ '; finish with `holdfast upgrade keycloak`' if __keycloak_versions
          else 'the version of the cluster is unknown, because ' ~ __keycloak_unreachable | join(', ') ~ ' cannot be queried' }}
        quiet: true

    - name: Check the database login
      ansible.builtin.include_tasks: main/login.yml
      when: not ansible_check_mode and not __keycloak_host.deployed

    - name: Install the archive
      holdfast.platform.artifact:
        names: [keycloak]
        url: "{{ keycloak_mirror_url }}"
        directory: "{{ mirror_directory | default(omit) }}"
        lock: "{{ mirror_lock | default(omit) }}"
      when: __keycloak_version == __keycloak_site_version

    - name: Build Keycloak and check its compatibility
      holdfast.platform.keycloak_member:
        state: built
        version: "{{ __keycloak_version }}"
        configuration: "{{ __keycloak_options | holdfast.platform.keycloak_conf }}"
      register: __keycloak_built

    - name: Refuse a change that needs downtime
      ansible.builtin.assert:
        that: __keycloak_wanted is defined or not __keycloak_built.incompatibility
        fail_msg: "keycloak_settings: all members must stop for this change; apply it with `holdfast upgrade keycloak`. {{ __keycloak_built.incompatibility }}"
        quiet: true
