---
title: Keycloak
panels:
  - title: Cluster size
    description: The members that each member is connected to, including itself. All lines should show the number of members.
    unit: count
    query: max by (host) (vendor_cluster_size{job="keycloak", zone=~"$zone"})
  - title: Requests
    description: HTTP requests by outcome. Server errors usually mean that the database is unavailable.
    unit: rate
    query: sum by (outcome) (rate(http_server_requests_seconds_count{job="keycloak", zone=~"$zone"}[5m]))
  - title: Response time
    description: The average per member. Password hashing dominates it, so it rises with logins when CPU is short.
    unit: seconds
    query: >-
      sum by (host) (rate(http_server_requests_seconds_sum{job="keycloak", zone=~"$zone"}[5m]))
      / sum by (host) (rate(http_server_requests_seconds_count{job="keycloak"}[5m]))
  - title: Logins and tokens
    description: Successful events by type.
    unit: rate
    query: sum by (event) (rate(keycloak_user_events_total{error="", zone=~"$zone"}[5m]))
  - title: Rejected requests
    description: Failed logins and token requests by cause. A burst of invalid credentials may be an attack, or a client with an old secret.
    unit: rate
    query: sum by (error) (rate(keycloak_user_events_total{error!="", zone=~"$zone"}[5m]))
  - title: Threads waiting for the database
    description: Above 0, the member's connection pool is exhausted.
    unit: count
    query: max by (host) (agroal_awaiting_count{job="keycloak", zone=~"$zone"})
  - title: Heap
    description: Memory in use. If it stays near keycloak_heap, raise that.
    unit: bytes
    query: sum by (host) (jvm_memory_used_bytes{job="keycloak", area="heap", zone=~"$zone"})
