---
groups:
  - name: consul
    rules:
      # Also fires when no server reports the metric.
      - alert: ConsulLeaderless
        expr: group(up{job="consul"}) unless on () (consul_server_isLeader{job="consul"} == 1 and on (job, host) up == 1)
        for: 1m
        labels: {severity: critical, service: consul}
        annotations:
          summary: Consul has had no leader for one minute. Writes fail and locks cannot be acquired
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#consulleaderless

  - name: holdfast/consul/slow
    interval: 1m
    rules:
      - alert: ConsulRedundancyLost
        expr: >-
          max(consul_autopilot_failure_tolerance and on (host) consul_server_isLeader == 1) < 1
          and count(up{job="consul"}) >= 3
        for: 10m
        labels: {severity: warning, service: consul}
        annotations:
          summary: "Consul loses its quorum if one more server fails"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#consulredundancylost
