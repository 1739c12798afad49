---
- name: Check that nginx is ready
  holdfast.platform.host_health:
    units: "{{ __nginx_units }}"
    urls: [{url: "{{ __nginx_ready }}", ca: "{{ __nginx_ca_file }}", failure_message: nginx does not respond}]
