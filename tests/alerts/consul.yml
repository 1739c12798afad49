---
rule_files: [../../roles/consul/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # The leader is lost, and no new leader is elected.
  - interval: 1m
    input_series:
      - {series: 'up{job="consul", host="a1"}', values: 1x4 0x5}
      - {series: 'up{job="consul", host="b1"}', values: 1x10}
      - {series: 'consul_server_isLeader{job="consul", host="a1"}', values: 1x4 stale}
      - {series: 'consul_server_isLeader{job="consul", host="b1"}', values: 0x10}
    alert_rule_test:
      - {eval_time: 5m, alertname: ConsulLeaderless, exp_alerts: []}
      - eval_time: 6m
        alertname: ConsulLeaderless
        exp_alerts:
          - exp_labels: {severity: critical, service: consul}
            exp_annotations:
              summary: "Consul has had no leader for one minute. Writes fail and locks cannot be acquired"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#consulleaderless

  # All servers go down while Prometheus restarts, so no series is marked stale.
  - interval: 1m
    input_series:
      - {series: 'up{job="consul", host="a1"}', values: 1x4 0x5}
      - {series: 'consul_server_isLeader{job="consul", host="a1"}', values: 1x4}
    alert_rule_test:
      - {eval_time: 5m, alertname: ConsulLeaderless, exp_alerts: []}
      - eval_time: 6m
        alertname: ConsulLeaderless
        exp_alerts:
          - exp_labels: {severity: critical, service: consul}
            exp_annotations:
              summary: "Consul has had no leader for one minute. Writes fail and locks cannot be acquired"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#consulleaderless

  # One of three servers fails. Only the leader's value counts.
  - interval: 1m
    input_series:
      - {series: 'up{job="consul", host="a1"}', values: 1x20}
      - {series: 'up{job="consul", host="b1"}', values: 1x20}
      - {series: 'up{job="consul", host="c1"}', values: 1x4 0x15}
      - {series: 'consul_server_isLeader{job="consul", host="a1"}', values: 1x20}
      - {series: 'consul_autopilot_failure_tolerance{host="a1"}', values: 1x4 0x15}
      - {series: 'consul_autopilot_failure_tolerance{host="b1"}', values: 1x20}
    alert_rule_test:
      - {eval_time: 14m, alertname: ConsulRedundancyLost, exp_alerts: []}
      - eval_time: 15m
        alertname: ConsulRedundancyLost
        exp_alerts:
          - exp_labels: {severity: warning, service: consul}
            exp_annotations:
              summary: "Consul loses its quorum if one more server fails"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#consulredundancylost
