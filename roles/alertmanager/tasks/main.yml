---
- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __alertmanager_packages }}"

# Read anew for each connection, but for those whom members trust among themselves.
- name: Issue the certificates
  holdfast.platform.certificate:
    service: alertmanager
    trust_effects: "{{ {__alertmanager_unit: 'restart'} }}"

- name: Apply the configuration
  holdfast.platform.bundle:
    name: alertmanager
    defaults: {unit: "{{ __alertmanager_unit }}", effect: reload}
    files: "{{ __alertmanager_files }}"
    validate:
      - [amtool, check-config, /etc/prometheus/alertmanager.yml]
  register: __alertmanager_bundle

- name: Run it
  holdfast.platform.member:
    service: alertmanager
    units: ["{{ __alertmanager_unit }}"]
    effects: "{{ __alertmanager_bundle.effects }}"
    bundles: [alertmanager]
    ready:
      url: "{{ __alertmanager_url }}/-/ready"
      ca: "{{ __alertmanager_pki }}/ca.crt"
      user: "{{ __alertmanager_user }}"
      password: "{{ __alertmanager_password }}"
