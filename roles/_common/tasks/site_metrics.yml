---
# Writes a file for the host's node exporter. Never reported as changed, because the metrics only describe changes to the site.
- name: Export the controller's metrics to Prometheus
  holdfast.platform.bundle:
    name: figures
    root: "{{ role_path }}/site_metrics"
    defaults: {effect: none}
  changed_when: false
  ignore_unreachable: true
