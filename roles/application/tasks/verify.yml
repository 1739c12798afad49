---
- name: Check that the current release runs
  holdfast.platform.application:
    name: "{{ application_name }}"
    step: verify

- name: Check the health of the application
  holdfast.platform.host_health:
    units: "{{ [__application_spec.proxy or __application_spec.slots.current.unit] }}"
    urls: "{{ [__application_ready] if __application_spec.proxy else [] }}"
  vars:
    __application_ready:
      url: "https://{{ __application_address }}:{{ __application_spec.ports.web | default(0) }}/-/ready"
      ca: "{{ __application_pki }}/ca.crt"
      failure_message: "{{ application_name }} fails its health check"
