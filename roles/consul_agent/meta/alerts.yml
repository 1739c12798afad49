---
groups:
  - name: holdfast/consul_agent
    rules:
      # Agents are not scraped, so this uses the systemd unit state.
      - alert: MemberDown
        expr: max by (host, zone) (node_systemd_unit_state{name="consul.service", state="active"}) == 0 unless on (host) up{job="consul"}
        for: 2m
        labels: {severity: critical, service: consul_agent}
        annotations:
          summary: "The Consul agent on {{ $labels.host }} is not running"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown
