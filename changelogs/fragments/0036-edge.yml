---
minor_changes:
  - nginx - exact and regex locations, extra directives, redirects, trusted proxies, ``nginx_names``, and headers, body size and buffering per path.
  - nginx - values in ``nginx_sites`` may be strings, such as ``"yes"``, ``"20"``, ``5m`` or a single network.
  - keepalived - ``keepalived_instances`` for several virtual IPs on one host, and ``keepalived_check`` for HTTP and TCP checks.
  - kong - ``kong_deck_files``, ``kong_trusted_ips`` and ``kong_admin_remote``.
security_fixes:
  - kong - with a database, a route is no longer served before its plugins exist or after they are deleted.
  - kong - credentials in a consumer's own lists, such as ``keyauth_credentials``, are hidden in diffs, and its ``acls`` are kept.
bugfixes:
  - nginx, kong - a slow or failing request no longer takes all backends out of service. A 502 or 503 is not retried; see ``nginx_retry_on``.
  - nginx - long server names and response headers of up to 16 KiB work, and ``https`` backends may have a certificate from a public CA or from ``ca``.
  - nginx - a single backend name with a domain is resolved per request, and a failed start is retried.
    Set ``resolve`` to false for a name that needs a search domain.
  - nginx - ``strip`` works for a path without a trailing slash, and with ``files``, where it had no effect. Remove it there to keep the old file locations.
  - nginx - header values are sent as written. A boolean or decimal number whose spelling YAML has lost is refused; put it into quotes.
  - nginx - ``limit`` no longer fails validation when its value equals the position of a path with ``to``.
  - keepalived - only hosts with the same address form an election, and two addresses with the same router id are refused.
  - kong - it listens on a virtual IP. Members on hosts with keepalived restart once for this, one at a time.
  - kong - a removed consumer, service, route or upstream stays while entities that others made depend on it.
  - kong - check mode works on hosts where Kong is not installed yet.
  - kong - a host that leaves hybrid mode no longer fails the run while its Admin API is starting.
  - kong - booleans and lists in ``kong_settings`` are written in Kong's syntax, and consumers and routes may have numbers as names.
  - certificate - a certificate whose names change is installed only after the service's configuration has passed validation.
  - certificate - an IP address among ``names`` no longer gets the site's domain appended.
