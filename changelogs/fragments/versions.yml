---
minor_changes:
  - "``consul_version`` and ``jaeger_version`` select the release that ``mirror``, ``pin``, deployments and upgrades use."
  - "``holdfast upgrade jaeger`` validates the configuration with the new binary, and restarts one member at a time."
  - A real site needs no compiler. In a site's own lock file, a collector built from ``./programs/collector`` is replaced by upstream's release.
bugfixes:
  - Outside a lab, Jaeger's ``verify`` fails if a source build serves a placeholder instead of the web UI (``jaeger_verify_ui``).
  - A token that Consul 1.15 or newer rejects with status 404 is no longer treated as valid.
