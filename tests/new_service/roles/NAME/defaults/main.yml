---
# Maximum number of concurrent connections per host.
NAME_connections: 1000
