---
title: Probes
panels:
  - title: Members failing probes
    description: As seen by a client in another zone. A member that returns metrics but does not serve clients appears only here.
    unit: count
    query: sum by (service) (min by (service, host) (probe_success{zone=~"$zone"}) == bool 0)
    site: true
  - title: Probe duration
    description: Response time of the slowest member. A spike in all services at once points to the network between zones.
    unit: seconds
    query: max by (service) (probe_duration_seconds{zone=~"$zone"})
  - title: Served certificate expiry
    description: Time until the first certificate that clients see expires. An alert fires below 7 days.
    unit: seconds
    query: min by (service) (probe_ssl_earliest_cert_expiry{zone=~"$zone"}) - time()
