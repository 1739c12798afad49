---
bugfixes:
  - The rotation of an Elasticsearch application password no longer waits for the connections of Jaeger, Grafana or the
    collector on the application's hosts, which made it time out.
