---
title: Kong
panels:
  - title: Requests
    description: By response status code.
    unit: rate
    query: sum by (code) (rate(kong_http_requests_total{zone=~"$zone"}[5m]))
    site: true
  - title: Error rate
    description: Share of requests with a 5xx status, by service.
    unit: share
    query: >-
      sum by (service) (rate(kong_http_requests_total{code=~"5..", zone=~"$zone"}[5m]))
      / sum by (service) (rate(kong_http_requests_total{zone=~"$zone"}[5m]))
  - title: Request latency
    description: 90th percentile, including upstream latency.
    unit: seconds
    query: histogram_quantile(0.9, sum by (service, le) (rate(kong_request_latency_ms_bucket{zone=~"$zone"}[5m]))) / 1000
  - title: Healthy targets
    description: By upstream, as seen by the member that reports the fewest.
    unit: count
    query: min by (upstream) (sum by (host, upstream) (kong_upstream_target_health{state="healthy", subsystem="http", zone=~"$zone"}))
  - title: Connections
    description: Client connections, by member.
    unit: count
    query: sum by (host) (kong_nginx_connections_total{state="active", zone=~"$zone"})
