---
- name: Require single sign-on, and nginx or Kong
  ansible.builtin.assert:
    that: [__oauth2_proxy_sso | length > 0, "'nginx' in group_names or 'kong' in group_names"]
    fail_msg: >-
      {{ 'oauth2_proxy: add this service only to nginx and Kong hosts' if __oauth2_proxy_sso else 'site_sso: missing; the service oauth2_proxy needs it' }}
    quiet: true

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __oauth2_proxy_packages }}"
    users: [oauth2-proxy]

- name: Install the binary
  holdfast.platform.artifact:
    names: [oauth2-proxy]
    url: "{{ oauth2_proxy_mirror_url }}"
    directory: "{{ mirror_directory | default(omit) }}"
    lock: "{{ mirror_lock | default(omit) }}"

- name: Apply the configuration
  holdfast.platform.bundle:
    name: oauth2_proxy
    defaults: {unit: "{{ __oauth2_proxy_unit }}", effect: restart}
    files: "{{ __oauth2_proxy_files }}"
    validate: [[/usr/local/bin/oauth2-proxy, --config=/etc/holdfast/oauth2_proxy/oauth2-proxy.cfg, --config-test]]
  register: __oauth2_proxy_bundle

- name: Start or restart the proxy
  holdfast.platform.member:
    service: oauth2_proxy
    units: [oauth2-proxy.socket, "{{ __oauth2_proxy_unit }}"]
    effects: "{{ __oauth2_proxy_bundle.effects }}"
    bundles: [oauth2_proxy]
