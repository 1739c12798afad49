---
# Further files, and what their lines go by as `service`, for programs that Holdfast does not run: {/var/log/shop/*.log: shop}.
collector_files: {}

# Where programs send traces, and logs if they like, by OTLP. 0.0.0.0 is for the nodes of Kubernetes, whose pods come from elsewhere.
collector_listen: 127.0.0.1

# Duration from which a request counts as slow, in milliseconds or with a unit such as 2s. Traces of slow requests are kept, as are those of failed ones.
collector_slow: 1000

# Percent of the other requests whose traces are kept, too.
collector_share: 10.0

# Disk space for logs that cannot be sent yet, in MiB or with a unit such as 2GiB. When it is full, they wait where they were written.
collector_queue: 1024

# How long `verify` waits for a test line of this host to arrive, in seconds or with a unit such as 5m.
collector_verify_timeout: 90

# Members of Elasticsearch: `name` and `address` each. By default those of the site.
collector_elasticsearch_members: "{{ lookup('holdfast.platform.hosts', 'elasticsearch') }}"

# Members of Loki, where the site keeps its lines there. By default the group `loki`.
collector_loki_members: "{{ lookup('holdfast.platform.hosts', 'loki') }}"

# Whose lines they are, where several sites share one Loki.
collector_loki_tenant: ""

# Where the program comes from; without it the controller brings it.
collector_mirror_url: ""
