---
prometheus_interval: 5s      # for the short canary steps of shop_api
