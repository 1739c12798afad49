---
# The lab's reduced server does not serve `/`, which Jaeger uses for its health check.
jaeger_elasticsearch_settings: {disable_health_check: true}
