---
- name: Check the names of receivers, time intervals and templates
  ansible.builtin.assert:
    that: __alertmanager_problems | length == 0
    fail_msg: "{{ __alertmanager_problems | join('\n') }}"
    quiet: true

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __alertmanager_packages }}"
    minimum: "{{ __alertmanager_minimum }}"

# Certificates are reloaded for each connection. Only a change to the CAs that cluster peers trust requires a restart.
- name: Issue the certificates
  holdfast.platform.certificate:
    service: alertmanager
    trust_effects: "{{ {__alertmanager_unit: 'restart'} }}"

- name: Apply the configuration
  holdfast.platform.bundle:
    name: alertmanager
    defaults: {unit: "{{ __alertmanager_unit }}", effect: reload}
    files: "{{ __alertmanager_files | combine(__alertmanager_template_files) }}"
    validate:
      - [amtool, check-config, /etc/prometheus/alertmanager.yml]
  register: __alertmanager_bundle

# Start new and stopped members first: the others may only restart while these are serving.
- name: Check whether Alertmanager is running
  holdfast.platform.member:
    service: alertmanager
    units: ["{{ __alertmanager_unit }}"]
  check_mode: true
  changed_when: false
  when: "'restart' in __alertmanager_bundle.effects.values()"
  register: __alertmanager_pending

- name: Start Alertmanager
  holdfast.platform.member: &member
    service: alertmanager
    units: ["{{ __alertmanager_unit }}"]
    effects: "{{ __alertmanager_bundle.effects }}"
    bundles: [alertmanager]
    rollback: "{{ __alertmanager_bundle.rollback }}"
    ready:
      url: "{{ __alertmanager_url }}/-/ready"
      ca: "{{ __alertmanager_pki }}/ca.crt"
      user: "{{ __alertmanager_user }}"
      password: "{{ __alertmanager_password }}"
  when: __alertmanager_stopped

- name: Reload or restart Alertmanager, one member at a time
  holdfast.platform.member:
    <<: *member
    guard: "{{ __alertmanager_guard }}"
  when: not __alertmanager_stopped
  throttle: 1
