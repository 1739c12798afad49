---
- name: Start or restart the member
  holdfast.platform.member:
    service: postgresql
    units: "{{ __postgresql_units }}"
    effects: "{{ __postgresql_bundle.effects }}"
    bundles: [postgresql]
    # During a rotation, the server may no longer accept the password in the previous files.
    rollback: "{{ {} if __postgresql_rotating | length > 0 else __postgresql_bundle.rollback }}"
    ready:
      url: "https://{{ __postgresql_self.address }}:{{ postgresql_patroni_port }}/readiness"
      ca: "{{ __postgresql_pki }}/ca.crt"
    guard: "{{ __postgresql_guard }}"
