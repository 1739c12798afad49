---
# An application on this host, and the Jaeger UI for its traces.
nginx_sites:
  shop: {paths: {/: {to: ["http://127.0.0.1:8080"]}}}
  traces: {paths: {/: {service: jaeger}}}
