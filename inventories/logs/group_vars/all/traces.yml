---
# Few requests, and all of them count.
collector_share: 100
