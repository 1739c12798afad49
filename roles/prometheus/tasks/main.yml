---
- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __prometheus_packages }}"
    minimum: "{{ __prometheus_minimum }}"

# Certificates are reloaded for each connection.
- name: Issue the certificates
  holdfast.platform.certificate:
    service: prometheus

- name: Apply the configuration
  holdfast.platform.bundle:
    name: prometheus
    defaults: {unit: "{{ __prometheus_unit }}", effect: reload}
    files: "{{ __prometheus_files | combine(__prometheus_rule_files) }}"
    validate:
      - [promtool, check, config, /etc/prometheus/prometheus.yml]
      - [promtool, check, web-config, /etc/holdfast/prometheus/web.yml]
  register: __prometheus_bundle

# Start new and stopped members first: the others may only restart while these are serving.
- name: Check whether Prometheus is running
  holdfast.platform.member:
    service: prometheus
    units: ["{{ __prometheus_unit }}"]
  check_mode: true
  changed_when: false
  when: "'restart' in __prometheus_bundle.effects.values()"
  register: __prometheus_pending

- name: Start Prometheus
  holdfast.platform.member: &member
    service: prometheus
    units: ["{{ __prometheus_unit }}"]
    effects: "{{ __prometheus_bundle.effects }}"
    bundles: [prometheus]
    rollback: "{{ __prometheus_bundle.rollback }}"
    ready:
      url: "{{ __prometheus_url }}/-/ready"
      ca: "{{ __prometheus_pki }}/ca.crt"
      user: "{{ __prometheus_user }}"
      password: "{{ __prometheus_password }}"
  when: __prometheus_stopped

- name: Reload or restart Prometheus, one member at a time
  holdfast.platform.member:
    <<: *member
    guard: "{{ __prometheus_guard }}"
  when: not __prometheus_stopped
  throttle: 1

- name: Publish the controller's metrics to Prometheus
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: site_metrics.yml
