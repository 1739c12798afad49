---
- name: Check the health of the registry member
  holdfast.platform.host_health:
    units: "{{ __registry_units }}"
    urls: ["{{ __registry_health }}"]

- name: Check the login, the images and the charts
  holdfast.platform.registry_content:
    state: verified
  module_defaults:
    holdfast.platform.registry_content: "{{ __registry_content }}"
