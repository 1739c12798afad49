---
rule_files: [../../roles/consul_agent/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # b1 is a server, which has its own alert.
  - interval: 1m
    input_series:
      - {series: 'up{job="consul", host="b1"}', values: 0x10}
      - {series: 'node_systemd_unit_state{name="consul.service", state="active", host="a1"}', values: 1x4 0x5}
      - {series: 'node_systemd_unit_state{name="consul.service", state="active", host="b1"}', values: 0x10}
    alert_rule_test:
      - {eval_time: 6m, alertname: MemberDown, exp_alerts: []}
      - eval_time: 7m
        alertname: MemberDown
        exp_alerts:
          - exp_labels: {severity: critical, service: consul_agent, host: a1}
            exp_annotations:
              summary: "The Consul agent on a1 is not running"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown
