---
groups:
  - name: probes
    rules:
      # A service is available while any member is. Recording starts with the first successful probe, so a new service does not alert.
      - record: service:probe_success:max
        expr: >-
          max by (service) (probe_success) == 1
          or max by (service) (probe_success) and on (service) last_over_time(service:probe_success:max[1h])

      # Fires after MemberDown, which is more specific and inhibits this alert. HostDown covers hosts that are down.
      - alert: EndpointDown
        expr: max by (service, host, zone) (probe_success) == 0 unless on (host) up{job="node_exporter"} == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} on {{ $labels.host }} is failing probes from other zones"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#endpointdown

      # A 99.9% SLO allows 43 minutes in 30 days. Each burn rate also has a short window, which resolves the alert soon after recovery:
      # https://sre.google/workbook/alerting-on-slos/ Long windows skip new services, where one minute would be a large share of the history.
      - alert: ErrorBudgetBurnRateHigh
        expr: >-
          1 - avg_over_time(service:probe_success:max[1h]) > 14.4 * 0.001
          and 1 - avg_over_time(service:probe_success:max[5m]) > 14.4 * 0.001
        labels: {severity: critical, window: 1h}
        annotations:
          summary: "{{ $labels.service }} was unavailable for {{ $value | humanizePercentage }} of the last hour; the error budget is 0.1%"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#errorbudgetburnratehigh
      - alert: ErrorBudgetBurnRateHigh
        expr: >-
          1 - avg_over_time(service:probe_success:max[6h]) > 6 * 0.001
          and 1 - avg_over_time(service:probe_success:max[30m]) > 6 * 0.001
          and service:probe_success:max offset 6h
        labels: {severity: critical, window: 6h}
        annotations:
          summary: "{{ $labels.service }} was unavailable for {{ $value | humanizePercentage }} of the last 6 hours; the error budget is 0.1%"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#errorbudgetburnratehigh

      # Checks the certificate that is served, which may differ from the one on disk.
      - alert: CertificateExpiringSoon
        expr: min by (service, host, zone) (probe_ssl_earliest_cert_expiry) - time() < 7 * 24 * 3600
        for: 1h
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} on {{ $labels.host }} serves a certificate that expires in {{ $value | humanizeDuration }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#certificateexpiringsoon

  - name: holdfast/blackbox_exporter/slow
    interval: 1m
    rules:
      - alert: ErrorBudgetBurnRateHigh
        expr: >-
          1 - avg_over_time(service:probe_success:max[3d]) > 0.001
          and 1 - avg_over_time(service:probe_success:max[6h]) > 0.001
          and service:probe_success:max offset 1d
        labels: {severity: warning, window: 3d}
        annotations:
          summary: "{{ $labels.service }} was unavailable for {{ $value | humanizePercentage }} of the last 3 days; the error budget is 0.1%"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#errorbudgetburnratehigh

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
