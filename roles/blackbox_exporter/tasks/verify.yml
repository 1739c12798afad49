---
# Prometheus reports the probe results.
- name: Check the blackbox exporter unit
  holdfast.platform.host_health:
    units: ["{{ __blackbox_exporter_unit }}"]
