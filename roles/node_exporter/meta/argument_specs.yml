---
argument_specs:
  main:
    short_description: Deploy the node exporter to expose host metrics to Prometheus
    description: The variables of defaults/main.yml, with their types.
    options:
      node_exporter_port:
        description: Port that Prometheus scrapes. Requires a client certificate from the site CA.
        type: int
        default: 9100
      node_exporter_options:
        description: Additional command-line flags, such as --no-collector.wifi or --collector.systemd.
        type: list
        elements: str
        default: []
  verify:
    short_description: Check the node exporter units
    description: Read-only. Uses the variables of the main entry point.
    options: {}
