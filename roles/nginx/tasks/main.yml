---
- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __nginx_packages }}"

- name: Issue the certificates
  holdfast.platform.certificate:
    service: nginx
    certificates: "{{ __nginx_certificates }}"
    effects: {nginx.service: reload}

- name: Apply the configuration
  holdfast.platform.bundle:
    name: nginx
    defaults: {unit: "{{ __nginx_unit }}", effect: reload}
    files: "{{ __nginx_files }}"
    validate:
      - [nginx, -t, -q]
  register: __nginx_bundle

- name: Run it
  holdfast.platform.member:
    service: nginx
    units: "{{ __nginx_units }}"
    effects: "{{ __nginx_bundle.effects }}"
    bundles: [nginx]
    ready: {url: "{{ __nginx_ready }}", ca: "{{ __nginx_trusted }}"}
