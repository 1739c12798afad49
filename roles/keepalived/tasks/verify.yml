---
- name: Probe the service at each virtual IP
  holdfast.platform.host_health:
    units: [keepalived.service]
    urls: "{{ __keepalived_probes.urls }}"
    checks: "{{ __keepalived_probes.checks }}"
