---
# Prepares an upgrade to the latest package that `<service>_version` allows. The service comes from the `upgrade` module defaults.
- name: Download the pinned version
  any_errors_fatal: true # otherwise the other members would upgrade, leaving mixed versions
  vars:
    __common_package: "{{ fetch_pinned_repository.package | split('=') | first }}"
    __common_variable: "{{ fetch_pinned_repository.variable | replace('_repository', '_version') }}"
    __common_installed: "{{ __common_host.versions[__common_package] | default('no package') }}"
    __common_mismatch: >-
      nothing was upgraded: {{ __common_variable }} is {{ fetch_pinned_version }}, but {{ inventory_hostname }} has {{ __common_installed }}
  block:
    - name: Read the installed version
      holdfast.platform.packages:
        names: ["{{ __common_package }}"]
        defer: true
      check_mode: true
      register: __common_host

    - name: Refuse a downgrade
      ansible.builtin.assert:
        that: (__common_installed | regex_findall('[0-9]+') | map('int') | list)[:__common_series | length] <= __common_series
        fail_msg: "{{ __common_mismatch }}. {{ __common_package | capitalize }} cannot be downgraded"
        quiet: true
      vars:
        __common_series: "{{ fetch_pinned_version | regex_findall('[0-9]+') | map('int') | list }}"

    - name: Configure the repository and pin the version
      holdfast.platform.packages:
        names: ["{{ __common_package }}"]
        repository: "{{ fetch_pinned_repository | combine({'refresh': true}) }}"
        pins: "{{ {__common_package: fetch_pinned_version} }}"
        defer: true
      register: __common_pinned

    - name: Refuse a preview with an outdated pin or repository
      ansible.builtin.assert:
        that: __common_pinned is not changed
        fail_msg: >-
          this host does not have the current {{ __common_variable }} or {{ fetch_pinned_repository.variable }} yet, so check mode cannot list
          the upgrades. `holdfast deploy` applies a changed value and upgrades nothing; only the upgrade itself adds a missing repository
        quiet: true
      when: ansible_check_mode

    - name: Download the newer packages # noqa: var-naming[no-role-prefix]
      holdfast.platform.upgrade:
        state: fetched
      register: fetch_pinned_result

    - name: Refuse a pinned version that cannot be installed
      ansible.builtin.assert:
        that: __common_target is match(fetch_pinned_version | regex_escape ~ '([^0-9]|$)')
        fail_msg: "{{ __common_mismatch }}, and its package repositories have no newer version that matches"
        quiet: true
      when: fetch_pinned_version | length > 0
      vars:
        __common_target: >-
          {{ fetch_pinned_result.packages | select('match', __common_package ~ ' ') | map('split', ' ') | map('last') | first | default(__common_installed) }}
