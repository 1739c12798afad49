---
argument_specs:
  main:
    short_description: Deploy the Jaeger UI for the site's traces
    description: The variables of defaults/main.yml, with their types.
    options:
      jaeger_port:
        description: Port of the web UI, which requires a client certificate from the site's CA.
        type: int
        default: 16686
      jaeger_elasticsearch_members:
        description: Elasticsearch members, each with `name` and `address`. Defaults to those of the site.
        type: list
        elements: dict
      jaeger_elasticsearch_settings:
        description: 'Additional settings for Jaeger''s Elasticsearch backend, such as {max_span_age: 2160h} for a long trace
          retention.'
        type: dict
        default: {}
      jaeger_version:
        description: Exact version, such as 2.14.1. If empty, the lock file decides.
        type: str
        version_added: 1.0.0
        default: ''
      jaeger_verify_ui:
        description: Whether `verify` requires the web UI, which a source build lacks. True except in a lab.
        type: bool
        version_added: 1.0.0
        default: true
      jaeger_mirror_url:
        description: Mirror URL for the Jaeger binary. If empty, the controller uploads it.
        type: str
        default: ''
  verify:
    short_description: Check that Jaeger can list the traced services and serves its web UI
    description: Read-only. Takes the variables of the entry point main.
    options: {}
  upgrade:
    short_description: Upgrade Jaeger to the site's version
    description: Takes the variables of the entry point main. Restarts one member at a time, while all others respond.
    version_added: 1.0.0
    options: {}
