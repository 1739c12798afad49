---
rule_files: [../../roles/keepalived/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # Two virtual IPs. The first loses its holder, and the second gets a second holder. c1 is not a candidate for the first.
  - interval: 1m
    input_series:
      - {series: 'holdfast_virtual_ip_info{address="10.0.0.10", host="a1"}', values: 1x10}
      - {series: 'holdfast_virtual_ip_info{address="10.0.0.20", host="b1"}', values: 1x10}
      - {series: 'holdfast_virtual_ip_info{address="10.0.0.20", host="c1"}', values: 1x10}
      - {series: 'node_network_address_info{address="10.0.0.10", host="a1", device="eth0"}', values: 1x4 stale}
      - {series: 'node_network_address_info{address="10.0.0.10", host="c1", device="lo"}', values: 1x10}
      - {series: 'node_network_address_info{address="10.0.0.20", host="b1", device="eth0"}', values: 1x10}
      - {series: 'node_network_address_info{address="10.0.0.20", host="c1", device="eth0"}', values: _x5 1x5}
      - {series: 'node_systemd_unit_state{name="keepalived.service", state="active", host="a1"}', values: 1x4 stale}
      - {series: 'node_systemd_unit_state{name="keepalived.service", state="active", host="b1"}', values: 1x10}
      - {series: 'node_systemd_unit_state{name="keepalived.service", state="active", host="c1"}', values: 1x10}
      - {series: 'up{job="node_exporter", host="a1"}', values: 1x10}
      - {series: 'up{job="node_exporter", host="b1"}', values: 1x10}
      - {series: 'up{job="node_exporter", host="c1"}', values: 1x10}
    alert_rule_test:
      - {eval_time: 5m, alertname: VirtualIpUnassigned, exp_alerts: []}
      - eval_time: 6m
        alertname: VirtualIpUnassigned
        exp_alerts:
          - exp_labels: {severity: critical, service: keepalived, address: 10.0.0.10}
            exp_annotations:
              summary: "No host reports that it holds the virtual IP 10.0.0.10"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#virtualipunassigned
      - {eval_time: 5m, alertname: VirtualIpDuplicated, exp_alerts: []}
      - eval_time: 6m
        alertname: VirtualIpDuplicated
        exp_alerts:
          - exp_labels: {severity: critical, service: keepalived, address: 10.0.0.20}
            exp_annotations:
              summary: "2 hosts hold the virtual IP 10.0.0.20"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#virtualipduplicated
      - {eval_time: 6m, alertname: MemberDown, exp_alerts: []}
      - eval_time: 7m
        alertname: MemberDown
        exp_alerts:
          - exp_labels: {severity: critical, service: keepalived, host: a1}
            exp_annotations:
              summary: "keepalived on a1 is not running"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown
