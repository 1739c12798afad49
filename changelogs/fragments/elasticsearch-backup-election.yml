---
bugfixes:
  - An on-demand Elasticsearch backup waits for a master to be elected instead of failing with a traceback.
