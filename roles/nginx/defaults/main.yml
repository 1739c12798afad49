---
# Sites
# -----
# Sites by name, each with `paths` that route to a `service` of this site, to servers (`to`) or to `files`. See docs/services/nginx.md for all keys.
nginx_sites: {}

# Additional DNS names and IP addresses for the certificate from the site CA, such as a virtual IP.
nginx_names: []

# Extra directives of the `http` block, as in nginx.conf: one string, or a list of lines.
nginx_directives: ""

# Clients
# -------
# Maximum number of simultaneous connections per worker process (`worker_connections`).
nginx_connections: 4096

# Maximum request body size; 0 for no limit.
nginx_body_size: 10M

# Header buffer size. It must hold all headers of a backend response, and each single request header.
nginx_header_size: 16KiB

# Addresses and networks of load balancers in front of nginx. Their X-Forwarded-For header provides the client address.
nginx_trusted_proxies: []

# Headers added to every response.
nginx_headers:
  Strict-Transport-Security: max-age=31536000
  X-Content-Type-Options: nosniff
  X-Frame-Options: SAMEORIGIN
  Referrer-Policy: strict-origin-when-cross-origin

# Backends
# --------
# Failures after which a request goes to the next backend, as in `proxy_next_upstream`. An empty list disables retries.
nginx_retry_on: [error, timeout]

# Maximum number of backends to try per request.
nginx_tries: 3

# Number of failures after which a backend is skipped for `nginx_fail_timeout`, while others are available; 0 disables this.
nginx_max_fails: 3

# Period in which the failures of a backend are counted, and for which the backend is then skipped.
nginx_fail_timeout: 10s
