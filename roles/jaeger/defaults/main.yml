---
# Port of the web UI, which requires a client certificate from the site's CA.
jaeger_port: "{{ lookup('holdfast.platform.port', 'jaeger', 'web') }}"

# Elasticsearch members, each with `name` and `address`. Defaults to those of the site.
jaeger_elasticsearch_members: "{{ lookup('holdfast.platform.hosts', 'elasticsearch') }}"

# Additional settings for Jaeger's Elasticsearch backend, such as {max_span_age: 2160h} for a long trace retention.
jaeger_elasticsearch_settings: {}

# Exact version, such as 2.14.1. If empty, the lock file decides.
jaeger_version: ""

# Whether `verify` requires the web UI, which a source build lacks. True except in a lab.
jaeger_verify_ui: "{{ lab_name is undefined }}"

# Mirror URL for the Jaeger binary. If empty, the controller uploads it.
jaeger_mirror_url: ""
