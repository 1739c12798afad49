---
- name: Validate the Grafana variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Configure the repository and pin the version
  holdfast.platform.packages:
    names: [grafana, promtool]
    repository: "{{ __grafana_repository }}"
    pins: {grafana: "{{ __grafana_pin }}"}
    defer: true
  register: __grafana_host

- name: Check that the installed version supports the database settings
  ansible.builtin.assert:
    that: __grafana_host.versions.grafana is version(__grafana_database_since, '>=')
    fail_msg: "grafana_database needs Grafana {{ __grafana_database_since }} or later; run `holdfast upgrade grafana` first"
    quiet: true
  when: __grafana_has_database and 'grafana' in __grafana_host.versions

- name: Install the missing packages
  ansible.builtin.include_tasks: main/install.yml
  when: __grafana_host.missing | length > 0

- name: Issue the certificates
  holdfast.platform.certificate:
    service: grafana
    effects: {grafana-server.service: restart}

# promtool validates the panel queries, so a query that Prometheus cannot parse never reaches a dashboard.
- name: Apply the configuration
  holdfast.platform.bundle:
    name: grafana
    defaults: {unit: "{{ __grafana_unit }}", effect: restart}
    files: "{{ __grafana_files }}"
    validate:
      - [promtool, check, rules, /etc/holdfast/grafana/queries.yml]
  register: __grafana_bundle

# Start new and stopped members first: the others may only restart while these are serving.
- name: Check whether Grafana is running
  holdfast.platform.member:
    service: grafana
    units: ["{{ __grafana_unit }}"]
  check_mode: true
  changed_when: false
  when: "'restart' in __grafana_bundle.effects.values()"
  register: __grafana_pending

# This member migrates a shared database alone. If it fails, no other member starts.
- name: Start Grafana on the first stopped member
  holdfast.platform.member: &member
    service: grafana
    units: ["{{ __grafana_unit }}"]
    effects: "{{ __grafana_bundle.effects }}"
    bundles: [grafana]
    rollback: "{{ __grafana_bundle.rollback }}"
    ready: {url: "{{ __grafana_url }}/api/health", ca: "{{ __grafana_pki }}/ca.crt"}
    timeout: "{{ __grafana_start_timeout }}"
  when: __grafana_has_database and inventory_hostname == __grafana_first_stopped
  any_errors_fatal: true

- name: Start Grafana
  holdfast.platform.member: *member
  when: __grafana_stopped and not (__grafana_has_database and inventory_hostname == __grafana_first_stopped)

- name: Reload or restart Grafana, one member at a time
  holdfast.platform.member:
    <<: *member
    guard: "{{ __grafana_guard }}"
  when: not __grafana_stopped
  throttle: 1

# Without basic authentication the password cannot be tested, so it is reset only when the secret changes.
- name: Set the administrator's password
  holdfast.platform.grafana_admin:
  module_defaults:
    holdfast.platform.grafana_admin: "{{ __grafana_access }}"
  when:
    - not grafana_settings.security.disable_initial_admin_creation | default(false) | bool
    - grafana_settings['auth.basic'].enabled | default(true) | bool or '/etc/holdfast/grafana/password' in __grafana_bundle.paths | map(attribute='path')
  throttle: 1

- name: Configure the teams and their folder permissions
  holdfast.platform.grafana_teams:
    teams: "{{ grafana_teams }}"
  module_defaults:
    holdfast.platform.grafana_teams: "{{ __grafana_access }}"
  when: grafana_teams | length > 0
