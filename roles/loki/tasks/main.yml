---
- name: Validate the Loki variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Configure the repository and pin the version
  holdfast.platform.packages:
    names: [loki]
    users: [loki]
    repository: "{{ __loki_repository }}"
    pins: {loki: "{{ __loki_pin }}"}
    defer: true
  register: __loki_host

- name: Refuse an installed version that is too old
  ansible.builtin.assert:
    that: __loki_host.versions.loki | default(__loki_oldest) | regex_search('[0-9]+[.][0-9]+') is version(__loki_oldest, '>=')
    fail_msg: >-
      Loki {{ __loki_oldest }} or later is required, but {{ __loki_host.versions.loki | default('none') }} is installed. Run `holdfast upgrade loki`
    quiet: true
  any_errors_fatal: true

- name: Install the missing package
  ansible.builtin.include_tasks: main/install.yml
  when: __loki_host.missing | length > 0

- name: Issue the certificates
  holdfast.platform.certificate:
    service: loki
    effects: {loki.service: restart}

- name: Apply the configuration
  holdfast.platform.bundle:
    name: loki
    defaults: {unit: "{{ __loki_unit }}", effect: restart}
    files: "{{ __loki_files }}"
    directories: "{{ __loki_directories }}"
    validate: [[/usr/bin/loki, -config.file=/etc/loki/config.yml, -verify-config]]
  register: __loki_bundle

- name: Probe Loki
  holdfast.platform.host_health:
    urls: ["{{ __loki_ready | combine({'failure_message': 'Loki is not ready'}) }}"]
  failed_when: false
  register: __loki_probe

# Start new and broken members first: the guard blocks restarts of other members while one is down.
- name: Start the members that are down
  holdfast.platform.member: &member
    service: loki
    units: ["{{ __loki_unit }}"]
    effects: "{{ __loki_bundle.effects }}"
    bundles: [loki]
    rollback: "{{ __loki_bundle.rollback }}"
    ready: "{{ __loki_ready }}"
    guard: "{{ __loki_guard }}"
  args: {only_if_down: true}
  when: __loki_probe.problems | length > 0
  register: __loki_started

- name: Update the running members one at a time
  holdfast.platform.member: *member
  when: __loki_started.deferred | default(true)
  throttle: 1
