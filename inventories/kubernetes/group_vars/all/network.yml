---
site_network_policies: true
