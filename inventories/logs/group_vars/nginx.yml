---
# A program on this host, and what became of its requests.
nginx_sites:
  shop: {paths: {/: {to: ["http://127.0.0.1:8080"]}}}
  traces: {paths: {/: {service: jaeger}}}
