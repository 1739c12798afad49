---
- name: Check the credentials
  holdfast.platform.kubernetes_credentials:
    entries: "{{ __kubernetes_apps_credentials.entries }}"
    ca: "{{ __kubernetes_apps_ca }}"
  check_mode: true
  changed_when: false
  run_once: true
  register: __kubernetes_apps_delivered

- name: Check the releases
  holdfast.platform.helm_releases:
    releases: "{{ kubernetes_apps_releases }}"
    addons: "{{ __kubernetes_apps_addons }}"
    mirror: "{{ kubernetes_apps_chart_mirror }}"
    ca: "{{ __kubernetes_apps_ca }}"
  check_mode: true
  changed_when: false
  run_once: true
  register: __kubernetes_apps_reconciled

- name: Fail if anything differs from the inventory or is not ready
  ansible.builtin.assert:
    that: __kubernetes_apps_problems | length == 0
    fail_msg: "{{ __kubernetes_apps_problems | join('; ') }}"
    quiet: true
  vars:
    __kubernetes_apps_problems: >-
      {{ __kubernetes_apps_delivered.paths | map(attribute='path') | map('regex_replace', '$', ' is out of date') | list
         + __kubernetes_apps_reconciled.problems }}
  run_once: true
