---
bugfixes:
  - Grafana's data sources for logs use the user that exists in Elasticsearch.
