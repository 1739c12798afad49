---
# Sites
# -----
# Sites by name, each with `paths` and what answers there: a `service` of this site, servers (`to`) or `files`. docs/services/nginx.md has all keys.
nginx_sites: {}

# Further DNS names and IP addresses for the certificate from the site's CA, such as a virtual IP.
nginx_names: []

# Extra directives of the `http` block, as in nginx.conf: one string, or a list of lines.
nginx_directives: ""

# Clients
# -------
# Connections that each processor serves at a time.
nginx_connections: 4096

# Largest request body; 0 for no limit.
nginx_body_size: 10M

# Buffer for headers. All headers of a backend's response must fit into it, and so must each header of a request.
nginx_header_size: 16KiB

# Addresses and networks of load balancers in front of nginx. Their X-Forwarded-For header gives the client's address.
nginx_trusted_proxies: []

# Headers of every answer.
nginx_headers:
  Strict-Transport-Security: max-age=31536000
  X-Content-Type-Options: nosniff
  X-Frame-Options: SAMEORIGIN
  Referrer-Policy: strict-origin-when-cross-origin

# Backends
# --------
# Failures after which a request goes to the next backend, as in `proxy_next_upstream`. An empty list disables retries.
nginx_retry_on: [error, timeout]

# How many backends one request may try.
nginx_tries: 3

# Failures after which a backend is skipped for `nginx_fail_timeout`, as long as others work; 0 never skips one.
nginx_max_fails: 3

# How long failures of a backend are counted, and how long it is then skipped.
nginx_fail_timeout: 10s
