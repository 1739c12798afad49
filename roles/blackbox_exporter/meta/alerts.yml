---
groups:
  - name: probes
    rules:
      # A service serves while one of its members does. It counts from its first answer on: a new one is no trouble.
      - record: service:probe_success:max
        expr: >-
          max by (service) (probe_success) == 1
          or max by (service) (probe_success) and on (service) last_over_time(service:probe_success:max[1h])

      # After MemberDown, which says more and silences this one. Of a host that is down, HostDown tells.
      - alert: EndpointDown
        expr: max by (service, host, zone) (probe_success) == 0 unless on (host) up{job="node_exporter"} == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} on {{ $labels.host }} does not answer hosts in other zones"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#endpointdown

      # 99.9 % of 30 days are 43 minutes. Each speed has a short time too, which ends the alert soon after the trouble:
      # https://sre.google/workbook/alerting-on-slos/ A young service has no long times yet: a minute would be much of them.
      - alert: ErrorBudgetBurns
        expr: >-
          1 - avg_over_time(service:probe_success:max[1h]) > 14.4 * 0.001
          and 1 - avg_over_time(service:probe_success:max[5m]) > 14.4 * 0.001
        labels: {severity: critical, window: 1h}
        annotations:
          summary: "{{ $labels.service }} did not answer for {{ $value | humanizePercentage }} of the last hour; 0.1% is allowed"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#errorbudgetburns
      - alert: ErrorBudgetBurns
        expr: >-
          1 - avg_over_time(service:probe_success:max[6h]) > 6 * 0.001
          and 1 - avg_over_time(service:probe_success:max[30m]) > 6 * 0.001
          and service:probe_success:max offset 6h
        labels: {severity: critical, window: 6h}
        annotations:
          summary: "{{ $labels.service }} did not answer for {{ $value | humanizePercentage }} of the last 6 hours; 0.1% is allowed"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#errorbudgetburns

      # What is served, whatever lies on the disk.
      - alert: CertificateEnds
        expr: min by (service, host, zone) (probe_ssl_earliest_cert_expiry) - time() < 7 * 24 * 3600
        for: 1h
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} on {{ $labels.host }} shows a certificate that ends in {{ $value | humanizeDuration }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#certificateends

  - name: holdfast/blackbox_exporter/slow
    interval: 1m
    rules:
      - alert: ErrorBudgetBurns
        expr: >-
          1 - avg_over_time(service:probe_success:max[3d]) > 0.001
          and 1 - avg_over_time(service:probe_success:max[6h]) > 0.001
          and service:probe_success:max offset 1d
        labels: {severity: warning, window: 3d}
        annotations:
          summary: "{{ $labels.service }} did not answer for {{ $value | humanizePercentage }} of the last 3 days; 0.1% is allowed"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#errorbudgetburns

      - alert: ConfigReloadFailed
        expr: blackbox_exporter_config_last_reload_successful == 0
        for: 5m
        labels: {severity: warning, service: blackbox_exporter}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} could not reload its configuration"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#configreloadfailed

      - alert: ProbesMissing
        expr: count by (service) (max by (service, host) (up{job="probe"}) == 0)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} members of {{ $labels.service }} are not probed: EndpointDown cannot fire for them"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#probesmissing
