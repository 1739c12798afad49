---
# Port that Prometheus scrapes. Requires a client certificate from the site CA.
node_exporter_port: "{{ lookup('holdfast.platform.port', 'node_exporter', 'metrics') }}"

# Additional command-line flags, such as --no-collector.wifi or --collector.systemd.
node_exporter_options: []
