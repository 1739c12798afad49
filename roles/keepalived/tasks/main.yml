---
- name: Validate the virtual IPs
  ansible.builtin.assert:
    that: __keepalived_instances | length > 0 # the lookup reports any errors
    quiet: true

- name: Install the packages
  holdfast.platform.packages:
    names: [keepalived, curl]

- name: Find the interface of the default route
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", network]
  when: __keepalived_instances | rejectattr('interface') | list | length > 0

- name: Apply the configuration
  holdfast.platform.bundle:
    name: keepalived
    defaults: {unit: keepalived.service, effect: reload}
    validate:
      # keepalived 2.2.7 (Debian 12) sends itself SIGTERM when this test checks a script as script_user.
      - [env, --ignore-signal=TERM, /usr/sbin/keepalived, --config-test, --use-file, /etc/keepalived/keepalived.conf]
  register: __keepalived_bundle

- name: Start or reload keepalived
  holdfast.platform.member:
    service: keepalived
    units: [keepalived.service]
    effects: "{{ __keepalived_bundle.effects }}"
    bundles: [keepalived]
