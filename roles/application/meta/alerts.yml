---
groups:
  - name: holdfast/applications
    rules:
      # MemberDown and ProbeFailed cover an application whose metrics are gone.
      - alert: ApplicationErrorRateHigh
        expr: >-
          sum by (job) (rate(haproxy_backend_http_responses_total{job=~".+/proxy", proxy=~"stable|canary", code="5xx"}[5m]))
          / sum by (job) (rate(haproxy_backend_http_responses_total{job=~".+/proxy", proxy=~"stable|canary"}[5m])) > 0.05
        for: 5m
        labels: {severity: warning, service: "{{ reReplaceAll \"/proxy\" \"\" $labels.job }}"}
        annotations:
          summary: "{{ $labels.job }} answers {{ $value | humanizePercentage }} of its requests with a 5xx status"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#applicationerrorratehigh
