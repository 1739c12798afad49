---
# The package is in the mirror's `vendor` directory (docs/artifacts.md), which the lab publishes.
base_repositories:
  vendor:
    uris: "{{ lab_packages_proxy }}/mirror/vendor"
    suites: stable
    components: main
    key: "{{ lookup('ansible.builtin.url', lab_packages_proxy ~ '/mirror/vendor/key.asc', split_lines=false) }}"
