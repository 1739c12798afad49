---
argument_specs:
  main:
    short_description: Run nginx
    description: The variables of defaults/main.yml, with their types.
    options:
      nginx_sites:
        description: 'Sites by name, each with `paths` and what answers there: a `service` of this site, servers (`to`) or
          `files`. docs/services/nginx.md has all keys.'
        type: dict
        default: {}
      nginx_names:
        description: Further DNS names and IP addresses for the certificate from the site's CA, such as a virtual IP.
        type: list
        elements: str
        default: []
      nginx_directives:
        description: 'Extra directives of the `http` block, as in nginx.conf: one string, or a list of lines.'
        type: raw
        default: ''
      nginx_connections:
        description: Connections that a host serves at a time.
        type: int
        default: 4096
      nginx_body_size:
        description: Largest request body; 0 for no limit.
        type: raw
        default: 10M
      nginx_header_size:
        description: Buffer for headers. All headers of a backend's response must fit into it, and so must each header of
          a request.
        type: raw
        default: 16KiB
      nginx_trusted_proxies:
        description: Addresses and networks of load balancers in front of nginx. Their X-Forwarded-For header gives the client's
          address.
        type: list
        elements: str
        default: []
      nginx_headers:
        description: Headers of every answer.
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
        description: How many backends one request may try.
        type: raw
        default: 3
      nginx_max_fails:
        description: Failures after which a backend is skipped for `nginx_fail_timeout`, as long as others work; 0 never skips
          one.
        type: raw
        default: 3
      nginx_fail_timeout:
        description: How long failures of a backend are counted, and how long it is then skipped.
        type: raw
        default: 10s
  verify:
    short_description: Ask nginx
    description: Reads only. Takes the variables of the entry point main.
    options: {}
