---
argument_specs:
  main:
    short_description: Deploy the blackbox exporter to probe all services from another zone
    description: The variables of defaults/main.yml, with their types.
    options:
      blackbox_exporter_port:
        description: Port on which Prometheus requests probes. Requires a client certificate from the site CA.
        type: int
        default: 9115
  verify:
    short_description: Check the blackbox exporter unit
    description: Read-only. Uses the variables of the main entry point.
    options: {}
