---
title: Kubernetes control planes
panels:
  - title: Request rate
    description: Requests per API server. A spike usually comes from one client that sends requests in a loop.
    unit: rate
    query: sum by (host) (rate(apiserver_request_total{zone=~"$zone"}[5m]))
  - title: Error rate
    description: Share of requests with status 500 or higher. Usual causes are a slow etcd or an unresponsive webhook.
    unit: share
    query: 1 - sum by (host) (rate(apiserver_request_total{code!~"5..",zone=~"$zone"}[5m])) / sum by (host) (rate(apiserver_request_total[5m]))
  - title: Request latency
    description: 99th percentile, excluding long-running requests. Above one second, the entire cluster slows down.
    unit: seconds
    query: >-
      histogram_quantile(0.99, sum by (host, le) (rate(apiserver_request_duration_seconds_bucket{verb!~"WATCH|CONNECT",zone=~"$zone"}[5m])))
    site: true
