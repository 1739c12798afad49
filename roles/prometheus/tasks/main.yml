---
- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __prometheus_packages }}"

# Read anew for each connection.
- name: Issue the certificates
  holdfast.platform.certificate:
    service: prometheus

- name: Apply the configuration
  holdfast.platform.bundle:
    name: prometheus
    defaults: {unit: "{{ __prometheus_unit }}", effect: reload}
    files: "{{ __prometheus_files }}"
    validate:
      - [promtool, check, config, /etc/prometheus/prometheus.yml]
      - [promtool, check, web-config, /etc/holdfast/prometheus/web.yml]
  register: __prometheus_bundle

- name: Run the server
  holdfast.platform.member:
    service: prometheus
    units: ["{{ __prometheus_unit }}"]
    effects: "{{ __prometheus_bundle.effects }}"
    bundles: [prometheus]
    ready:
      url: "{{ __prometheus_url }}/-/ready"
      ca: "{{ __prometheus_pki }}/ca.crt"
      user: "{{ __prometheus_user }}"
      password: "{{ __prometheus_password }}"

- name: Give it the controller's figures
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: figures.yml
