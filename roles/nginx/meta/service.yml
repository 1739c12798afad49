---
# Service descriptor for nginx, the reverse proxy that clients connect to.
tier: edge
kind: replicated
after: [base, consul_names, oauth2_proxy]      # backends may have names in Consul
ports:
  http: {number: 80}
  https: {number: 443}
  metrics: {number: 9113}
  exporter: {number: 19113, closed: true}      # localhost only
flows:
  - {from: clients, to: http}
  - {from: clients, to: https}
certificates:
  nginx: {owner: root, usage: [server, client], ports: [https, metrics]}
reads: [alertmanager/web, prometheus/web]      # only with single sign-on
metrics: {port: metrics}
probe: {port: https, path: /-/ready}
inputs:
  nginx_sites: {names: list, certificate: str, key: str, paths: dict, headers: dict, request_headers: dict, directives: lines}
types:
  nginx_body_size: {type: size, unit: B, min: 1KiB, allow: [0]}
  nginx_header_size: {type: size, unit: B, min: 8KiB, max: 1MiB}
  nginx_fail_timeout: {type: duration, unit: s, min: 1s, max: 1h}
  nginx_max_fails: {type: count}
  nginx_tries: {type: count, min: 1}
logs: {files: [/var/log/nginx/access.log, /var/log/nginx/error.log]}
units: [nginx.service]
connect: {ports: [https, http]}
operations: [main, verify]
title: nginx
