---
collector_listen: 0.0.0.0        # accepts traces from pods; the firewall admits nothing else
