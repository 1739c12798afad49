---
groups:
  - name: holdfast/keepalived
    rules:
      # The alert_rules lookup records holdfast_virtual_ip_info from the inventory, for each host that can hold a virtual IP.
      - record: address:virtual_ip_holders:count
        expr: >-
          count by (address) (holdfast_virtual_ip_info and on (address, host) node_network_address_info and on (host) up{job="node_exporter"} == 1)
          or 0 * group by (address) (holdfast_virtual_ip_info)

      - alert: VirtualIpUnassigned
        expr: address:virtual_ip_holders:count == 0
        for: 1m
        labels: {severity: critical, service: keepalived}
        annotations:
          summary: "No host reports that it holds the virtual IP {{ $labels.address }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#virtualipunassigned

      - alert: VirtualIpDuplicated
        expr: address:virtual_ip_holders:count > 1
        for: 1m
        labels: {severity: critical, service: keepalived}
        annotations:
          summary: "{{ $value }} hosts hold the virtual IP {{ $labels.address }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#virtualipduplicated

      - alert: MemberDown
        expr: >-
          max by (host, zone) (up{job="node_exporter"} == 1 and on (host) holdfast_virtual_ip_info)
          unless on (host) node_systemd_unit_state{name="keepalived.service", state="active"} == 1
        for: 2m
        labels: {severity: critical, service: keepalived}
        annotations:
          summary: "keepalived on {{ $labels.host }} is not running"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown
