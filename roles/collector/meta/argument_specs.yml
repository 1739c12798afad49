---
argument_specs:
  main:
    short_description: Send what a host's services say to where the site keeps its logs
    description: The variables of defaults/main.yml, with their types.
    options:
      collector_files:
        description: 'Further files, and what their lines go by as `service`, for programs that Holdfast does not run: {/var/log/shop/*.log:
          shop}.'
        type: dict
        default: {}
      collector_listen:
        description: Where programs send traces, and logs if they like, by OTLP. 0.0.0.0 is for the nodes of Kubernetes, whose
          pods come from elsewhere.
        type: str
        default: 127.0.0.1
      collector_slow:
        description: Duration from which a request counts as slow, in milliseconds or with a unit such as 2s. Traces of slow
          requests are kept, as are those of failed ones.
        type: raw
        default: 1000
      collector_share:
        description: Percent of the other requests whose traces are kept, too.
        type: float
        default: 10.0
      collector_queue:
        description: Disk space for logs that cannot be sent yet, in MiB or with a unit such as 2GiB. When it is full, they
          wait where they were written.
        type: raw
        default: 1024
      collector_verify_timeout:
        description: How long `verify` waits for a test line of this host to arrive, in seconds or with a unit such as 5m.
        type: raw
        default: 90
      collector_elasticsearch_members:
        description: 'Members of Elasticsearch: `name` and `address` each. By default those of the site.'
        type: list
        elements: dict
      collector_loki_members:
        description: Members of Loki, where the site keeps its lines there. By default the group `loki`.
        type: list
        elements: dict
      collector_loki_tenant:
        description: Whose lines they are, where several sites share one Loki.
        type: str
        default: ''
      collector_mirror_url:
        description: Where the program comes from; without it the controller brings it.
        type: str
        default: ''
  verify:
    short_description: Check that the collector runs, sees its files and delivers
    description: Writes one test line to the journal and changes nothing else. Takes the variables of the entry point main.
    options: {}
