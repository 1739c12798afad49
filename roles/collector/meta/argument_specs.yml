---
argument_specs:
  main:
    short_description: Ship the logs of a host's services to the site's log backend
    description: The variables of defaults/main.yml, with their types.
    options:
      collector_files:
        description: 'Additional log files of applications that Holdfast does not manage, mapped to their `service` name:
          {/var/log/shop/*.log: shop}.'
        type: dict
        default: {}
      collector_listen:
        description: Listen address for OTLP traces and, optionally, logs from applications. Use 0.0.0.0 on Kubernetes nodes,
          because pods connect from other addresses.
        type: str
        default: 127.0.0.1
      collector_slow:
        description: Latency threshold for slow requests, in milliseconds or with a unit such as 2s. Traces of slow and failed
          requests are always kept.
        type: raw
        default: 1000
      collector_share:
        description: Percentage of all other requests whose traces are sampled.
        type: float
        default: 10.0
      collector_trace_endpoints:
        description: 'OTLP endpoints that receive the sampled traces, with or without Jaeger: {tempo: {url: "https://tempo.example.org:4318"}}.
          An entry also takes `protocol` (http or grpc), `headers`, and `ca` (PEM; by default the system''s and the site''s
          roots).'
        type: dict
        default: {}
      collector_queue:
        description: Disk space for queuing logs that cannot be sent yet, in MiB or with a unit such as 2GiB. When the queue
          is full, logs wait at their source.
        type: raw
        default: 1024
      collector_verify_timeout:
        description: Time that `verify` waits for this host's test record to arrive, in seconds or with a unit such as 5m.
        type: raw
        default: 90
      collector_elasticsearch_members:
        description: Elasticsearch members, each with `name` and `address`. Defaults to the site's members.
        type: list
        elements: dict
      collector_loki_members:
        description: Loki members, if the site stores its logs in Loki. Defaults to the group `loki`.
        type: list
        elements: dict
      collector_loki_tenant:
        description: Loki tenant ID, for sites that share one Loki cluster.
        type: str
        default: ''
      collector_mirror_url:
        description: URL of the artifact mirror to download the collector binary from. If empty, the controller uploads the
          binary.
        type: str
        default: ''
  verify:
    short_description: Check that the collector is running, can see its log files and delivers logs
    description: Writes one test record to the journal and changes nothing else. Takes the variables of the entry point main.
    options: {}
