---
nginx_sites:
  traces: {paths: {/: {service: jaeger}}}
