---
argument_specs:
  main:
    short_description: Deploy nginx
    description: The variables of defaults/main.yml, with their types.
    options:
      nginx_sites:
        description: Sites by name, each with `paths` that route to a `service` of this site, to servers (`to`) or to `files`.
          See docs/services/nginx.md for all keys.
        type: dict
        default: {}
      nginx_names:
        description: Additional DNS names and IP addresses for the certificate from the site CA, such as a virtual IP.
        type: list
        elements: str
        default: []
      nginx_directives:
        description: 'Extra directives of the `http` block, as in nginx.conf: one string, or a list of lines.'
        type: raw
        default: ''
      nginx_connections:
        description: Maximum number of simultaneous connections per worker process (`worker_connections`).
        type: int
        default: 4096
      nginx_body_size:
        description: Maximum request body size; 0 for no limit.
        type: raw
        default: 10M
      nginx_header_size:
        description: Header buffer size. It must hold all headers of a backend response, and each single request header.
        type: raw
        default: 16KiB
      nginx_trusted_proxies:
        description: Addresses and networks of load balancers in front of nginx. Their X-Forwarded-For header provides the
          client address.
        type: list
        elements: str
        default: []
      nginx_headers:
        description: Headers added to every response.
        type: dict
        default:
          Strict-Transport-Security: max-age=31536000
          X-Content-Type-Options: nosniff
          X-Frame-Options: SAMEORIGIN
          Referrer-Policy: strict-origin-when-cross-origin
      nginx_retry_on:
        description: Failures after which a request goes to the next backend, as in `proxy_next_upstream`. An empty list disables
          retries.
        type: list
        elements: str
        choices:
          - error
          - timeout
          - invalid_header
          - http_500
          - http_502
          - http_503
          - http_504
          - http_403
          - http_404
          - http_429
          - non_idempotent
        default:
          - error
          - timeout
      nginx_tries:
        description: Maximum number of backends to try per request.
        type: raw
        default: 3
      nginx_max_fails:
        description: Number of failures after which a backend is skipped for `nginx_fail_timeout`, while others are available;
          0 disables this.
        type: raw
        default: 3
      nginx_fail_timeout:
        description: Period in which the failures of a backend are counted, and for which the backend is then skipped.
        type: raw
        default: 10s
  verify:
    short_description: Check that nginx is ready
    description: Read-only. Uses the variables of the main entry point.
    options: {}
