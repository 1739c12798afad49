---
- name: Start or restart the member
  holdfast.platform.member:
    service: postgresql
    units: "{{ __postgresql_units }}"
    effects: "{{ __postgresql_bundle.effects }}"
    bundles: [postgresql]
    ready:
      url: "https://{{ __postgresql_self.address }}:{{ postgresql_patroni_port }}/readiness"
      ca: "{{ __postgresql_pki }}/ca.crt"
    guard: "{{ __postgresql_guard }}"
