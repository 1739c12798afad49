---
- name: Install the packages
  holdfast.platform.packages:
    names: [haproxy]

- name: Apply the configuration
  holdfast.platform.bundle:
    name: NAME
    defaults: {unit: haproxy.service, effect: reload}
    validate:
      - [haproxy, -c, -q, -f, /etc/haproxy/haproxy.cfg]
  register: __NAME_bundle

- name: Start or reload the service
  holdfast.platform.member:
    service: NAME
    units: [haproxy.service]
    effects: "{{ __NAME_bundle.effects }}"
    bundles: [NAME]
    ready: {url: "http://{{ __NAME_bind }}/"}
