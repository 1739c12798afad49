---
groups:
  - name: holdfast/kong_database
    rules:
      # The proxy is not scraped, so this uses the state of its systemd unit.
      - alert: MemberDown
        expr: max by (host, zone) (node_systemd_unit_state{name="holdfast-kong-database.service", state="active"}) == 0
        for: 2m
        labels: {severity: critical, service: kong_database}
        annotations:
          summary: "Kong's database proxy on {{ $labels.host }} is not running"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown
