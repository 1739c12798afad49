---
# Port of the web UI, which requires a client certificate from the site's CA.
jaeger_port: "{{ lookup('holdfast.platform.port', 'jaeger', 'web') }}"

# Elasticsearch members, each with `name` and `address`. Defaults to those of the site.
jaeger_elasticsearch_members: "{{ lookup('holdfast.platform.hosts', 'elasticsearch') }}"

# Additional settings for Jaeger's Elasticsearch backend, such as {max_span_age: 2160h} for a long trace retention.
jaeger_elasticsearch_settings: {}

# Mirror URL for the Jaeger binary. If empty, the controller uploads it.
jaeger_mirror_url: ""
