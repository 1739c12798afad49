---
rule_files: [../../roles/application/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # A tenth of the shop's requests fail, and a hundredth of the till's.
  - interval: 1m
    input_series:
      - {series: 'haproxy_backend_http_responses_total{job="shop/proxy", proxy="stable", code="2xx"}', values: 0+900x15}
      - {series: 'haproxy_backend_http_responses_total{job="shop/proxy", proxy="canary", code="5xx"}', values: 0+100x15}
      - {series: 'haproxy_backend_http_responses_total{job="till/proxy", proxy="stable", code="2xx"}', values: 0+990x15}
      - {series: 'haproxy_backend_http_responses_total{job="till/proxy", proxy="stable", code="5xx"}', values: 0+10x15}
    alert_rule_test:
      - {eval_time: 4m, alertname: ApplicationErrorRateHigh, exp_alerts: []}
      - eval_time: 10m
        alertname: ApplicationErrorRateHigh
        exp_alerts:
          - exp_labels: {severity: warning, service: shop, job: shop/proxy}
            exp_annotations:
              summary: shop/proxy answers 10% of its requests with a 5xx status
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#applicationerrorratehigh
