---
rule_files: [../../roles/kong_database/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # The proxy stops.
  - interval: 1m
    input_series:
      - {series: 'node_systemd_unit_state{name="holdfast-kong-database.service", state="active", host="a1"}', values: 1x4 0x5}
    alert_rule_test:
      - {eval_time: 6m, alertname: MemberDown, exp_alerts: []}
      - eval_time: 7m
        alertname: MemberDown
        exp_alerts:
          - exp_labels: {severity: critical, service: kong_database, host: a1}
            exp_annotations:
              summary: "Kong's database proxy on a1 is not running"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown
