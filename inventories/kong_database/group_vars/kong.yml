---
# The package is in the mirror's `vendor` directory (docs/artifacts.md), which the lab publishes.
base_repositories:
  vendor:
    uris: "{{ lab_packages_proxy }}/mirror/vendor"
    suites: stable
    components: main
    key: "{{ lookup('ansible.builtin.url', lab_packages_proxy ~ '/mirror/vendor/key.asc', split_lines=false) }}"

# The tests start two upstream servers for `office` on each Kong host.
kong_services:
  office:
    to: ["http://127.0.0.1:8098", "http://127.0.0.1:8099"]
    routes:
      office: {hosts: [office.gate.internal], paths: [/]}
      slow: {hosts: [office.gate.internal], paths: [/slow], plugins: {rate-limiting: {minute: 5, policy: local}}}
      staff: {hosts: [office.gate.internal], paths: [/staff], plugins: {acl: {allow: [staff]}}}
    plugins: {key-auth: {hide_credentials: true}}
kong_consumers:
  office: {key: kong/office, groups: [staff]}
  phone: {key: kong/phone}
