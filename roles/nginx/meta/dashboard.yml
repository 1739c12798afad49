---
title: nginx
panels:
  - title: Requests
    description: By host. A host without requests is missing from DNS, or no longer holds the virtual IP.
    unit: rate
    query: sum by (host) (rate(nginx_http_requests_total{zone=~"$zone"}[5m]))
    site: true
  - title: Connections
    description: Client and backend connections. They increase when backends slow down.
    unit: count
    query: max by (host) (nginx_connections_active{zone=~"$zone"})
