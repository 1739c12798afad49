---
bugfixes:
  - A new Elasticsearch cluster with one member passes ``holdfast verify``. Its test index had a replica that could not be allocated.
