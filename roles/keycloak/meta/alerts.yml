---
groups:
  - name: holdfast/keycloak
    interval: 1m
    rules:
      # Also fires for a member that does not report the metric.
      - alert: KeycloakClusterSplit
        expr: up{job="keycloak"} == 1 unless on (host) vendor_cluster_size{job="keycloak"} >= scalar(sum(up{job="keycloak"}))
        for: 5m
        labels: {severity: warning, service: keycloak}
        annotations:
          summary: "Keycloak on {{ $labels.host }} is not connected to all other members, so it may serve outdated settings and lose logins"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#keycloakclustersplit

      - alert: KeycloakFailing
        expr: >-
          sum by (host, zone) (rate(http_server_requests_seconds_count{job="keycloak", outcome="SERVER_ERROR"}[5m]))
          > 0.1 * sum by (host, zone) (rate(http_server_requests_seconds_count{job="keycloak"}[5m]))
        for: 5m
        labels: {severity: warning, service: keycloak}
        annotations:
          summary: "Keycloak on {{ $labels.host }} answers more than 10% of its requests with a server error"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#keycloakfailing
