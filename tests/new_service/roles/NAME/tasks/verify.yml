---
- name: Check the service's health
  holdfast.platform.host_health:
    units: [haproxy.service]
    urls: [{url: "http://{{ __NAME_bind }}/", says: NAME is not responding}]
