---
# Additional log files of applications that Holdfast does not manage, mapped to their `service` name: {/var/log/shop/*.log: shop}.
collector_files: {}

# Listen address for OTLP traces and, optionally, logs from applications. Use 0.0.0.0 on Kubernetes nodes, because pods connect from other addresses.
collector_listen: 127.0.0.1

# Latency threshold for slow requests, in milliseconds or with a unit such as 2s. Traces of slow and failed requests are always kept.
collector_slow: 1000

# Percentage of all other requests whose traces are sampled.
collector_share: 10.0

# OTLP endpoints that receive the sampled traces, with or without Jaeger: {tempo: {url: "https://tempo.example.org:4318"}}.
# An entry also takes `protocol` (http or grpc), `headers`, and `ca` (PEM; by default the system's and the site's roots).
collector_trace_endpoints: {}

# Disk space for queuing logs that cannot be sent yet, in MiB or with a unit such as 2GiB. When the queue is full, logs wait at their source.
collector_queue: 1024

# Time that `verify` waits for this host's test record to arrive, in seconds or with a unit such as 5m.
collector_verify_timeout: 90

# Elasticsearch members, each with `name` and `address`. Defaults to the site's members.
collector_elasticsearch_members: "{{ lookup('holdfast.platform.hosts', 'elasticsearch') }}"

# Loki members, if the site stores its logs in Loki. Defaults to the group `loki`.
collector_loki_members: "{{ lookup('holdfast.platform.hosts', 'loki') }}"

# Loki tenant ID, for sites that share one Loki cluster.
collector_loki_tenant: ""

# URL of the artifact mirror to download the collector binary from. If empty, the controller uploads the binary.
collector_mirror_url: ""
