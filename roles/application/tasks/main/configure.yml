---
- name: Install the packages
  holdfast.platform.packages:
    names: "{{ lookup('holdfast.platform.application', application_name, 'packages') }}"
    users: ["{{ __application_spec.user }}"]
  register: __application_installed

- name: Disable the default server of the nginx package
  holdfast.platform.member:
    service: "{{ application_name }}"
    units: [nginx.service]
    state: stopped
  when: "'nginx' in __application_installed.installed | default([]) and 'nginx' not in group_names"

- name: Issue the certificate
  holdfast.platform.certificate:
    service: "{{ application_name }}"
    effects: "{{ {__application_spec.proxy: 'reload'} if __application_spec.proxy else {} }}"

- name: Apply the configuration
  holdfast.platform.bundle:
    name: "{{ application_name }}"
    files: "{{ lookup('holdfast.platform.application', application_name, 'files') }}"
    directories: >-
      {{ {__application_spec.directory ~ '/releases': {}, __application_spec.state ~ '/route': {}} }}
    validate: >-
      {{ [['haproxy', '-c', '-q', '-f', __application_spec.config ~ '/haproxy.cfg']] if __application_spec.proxy
         else [['systemd-analyze', 'calendar', '--', __application_spec.schedule]] if __application_spec.schedule else [] }}
  register: __application_bundle

- name: Start or reload the proxy
  holdfast.platform.member:
    service: "{{ application_name }}"
    units: ["{{ __application_spec.proxy }}"]
    effects: "{{ __application_bundle.effects }}"
    bundles: ["{{ application_name }}"]
  when: __application_spec.proxy | length > 0

- name: Run the current release
  holdfast.platform.application:
    name: "{{ application_name }}"
    step: converge
  register: __application_converged

- name: Release the lock
  holdfast.platform.application:
    name: "{{ application_name }}"
    step: finish
  when: ansible_play_hosts | map('extract', hostvars, '__application_converged') | selectattr('locked', 'defined') | length > 0
  run_once: true
