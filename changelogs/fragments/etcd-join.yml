---
bugfixes:
  - When several etcd members join in one run, each waits until it responds, so that the next join is not refused.
