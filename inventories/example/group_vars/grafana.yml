---
grafana_version: "12.4"

# Behind nginx. By default, the firewall admits only the `admin` addresses.
grafana_settings:
  server: {root_url: "https://dashboards.{{ site_domain }}/"}
base_firewall_flows:
  - {port: 3000, protocol: tcp, sources: "{{ lookup('holdfast.platform.hosts', 'nginx') | map(attribute='address') }}"}
