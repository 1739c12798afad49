---
- name: Install the packages
  holdfast.platform.packages:
    names: [grafana, promtool]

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

- name: Start Grafana
  holdfast.platform.member: &member
    service: grafana
    units: ["{{ __grafana_unit }}"]
    effects: "{{ __grafana_bundle.effects }}"
    bundles: [grafana]
    ready: {url: "{{ __grafana_url }}/api/health", ca: "{{ __grafana_pki }}/ca.crt"}
  when: __grafana_stopped

- name: Reload or restart Grafana, one member at a time
  holdfast.platform.member:
    <<: *member
    guard: "{{ __grafana_guard }}"
  when: not __grafana_stopped
  throttle: 1

- name: Configure the teams and their folder permissions
  holdfast.platform.grafana_teams:
    url: "{{ __grafana_url }}"
    user: admin
    password: "{{ lookup('holdfast.platform.secret', 'grafana/admin') }}"
    ca: "{{ __grafana_pki }}/ca.crt"
    teams: "{{ grafana_teams }}"
  when: grafana_teams | length > 0
