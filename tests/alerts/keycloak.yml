---
rule_files: [../../roles/keycloak/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # c1 is down, which is no split. Later, b1 stops reporting its cluster.
  - interval: 1m
    input_series:
      - {series: 'up{job="keycloak", host="a1", zone="a"}', values: 1x30}
      - {series: 'up{job="keycloak", host="b1", zone="b"}', values: 1x30}
      - {series: 'up{job="keycloak", host="c1", zone="c"}', values: 0x30}
      - {series: 'vendor_cluster_size{job="keycloak", host="a1"}', values: 2x22 1x8}
      - {series: 'vendor_cluster_size{job="keycloak", host="b1"}', values: 2x9 stale}
    alert_rule_test:
      - {eval_time: 9m, alertname: KeycloakClusterSplit, exp_alerts: []}
      - eval_time: 16m
        alertname: KeycloakClusterSplit
        exp_alerts:
          - &b1
            exp_labels: {severity: warning, service: keycloak, job: keycloak, host: b1, zone: b}
            exp_annotations:
              summary: Keycloak on b1 is not connected to all other members, so it may serve outdated settings and lose logins
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#keycloakclustersplit
      - eval_time: 30m
        alertname: KeycloakClusterSplit
        exp_alerts:
          - *b1
          - exp_labels: {severity: warning, service: keycloak, job: keycloak, host: a1, zone: a}
            exp_annotations:
              summary: Keycloak on a1 is not connected to all other members, so it may serve outdated settings and lose logins
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#keycloakclustersplit

  # The database becomes unavailable.
  - interval: 1m
    input_series:
      - {series: 'http_server_requests_seconds_count{job="keycloak", host="a1", zone="a", outcome="SUCCESS"}', values: 0+100x10 1000x10}
      - {series: 'http_server_requests_seconds_count{job="keycloak", host="a1", zone="a", outcome="SERVER_ERROR"}', values: 0+1x10 110+100x10}
    alert_rule_test:
      - {eval_time: 10m, alertname: KeycloakFailing, exp_alerts: []}
      - eval_time: 18m
        alertname: KeycloakFailing
        exp_alerts:
          - exp_labels: {severity: warning, service: keycloak, host: a1, zone: a}
            exp_annotations:
              summary: Keycloak on a1 answers more than 10% of its requests with a server error
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#keycloakfailing
