---
# The lab has few requests, so sample every trace.
collector_share: 100
