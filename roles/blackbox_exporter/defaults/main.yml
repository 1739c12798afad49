---
# Port on which Prometheus requests probes. Requires a client certificate from the site CA.
blackbox_exporter_port: "{{ lookup('holdfast.platform.port', 'blackbox_exporter', 'probes') }}"
