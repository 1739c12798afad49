---
bugfixes:
  - While the first Elasticsearch member is down, a task now waits for it once instead of before every read.
