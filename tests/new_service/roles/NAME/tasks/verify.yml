---
- name: Check the service's health
  holdfast.platform.host_health:
    units: [haproxy.service]
    urls: [{url: "http://{{ __NAME_bind }}/", failure_message: NAME is not responding}]
