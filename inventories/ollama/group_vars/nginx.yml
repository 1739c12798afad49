---
nginx_sites:
  models:
    paths:
      /:
        service: ollama
        buffering: false
        timeout: 30s
        directives:
          - proxy_next_upstream error timeout http_502 http_503 non_idempotent;
  registry:
    names: [edge-a1.ollama.internal]
    paths:
      /v2/: {files: /srv/registry, headers: {Location: "https://$host$uri"}}
