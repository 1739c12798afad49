---
# The reduced server of the lab says nothing at `/`, which Jaeger asks whether a member is there.
jaeger_elasticsearch_settings: {disable_health_check: true}
