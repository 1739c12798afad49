---
major_changes:
  - A file in ``apps/`` declares an application, with its units, credentials, route and monitoring. ``holdfast release`` ships a version by a rolling,
    blue-green or canary release, and rolls it back if a check fails. ``holdfast rollback`` and ``holdfast releases`` undo and list releases.
minor_changes:
  - The request ``consul/shop`` creates a token that reads the keys under ``shop/``, for an application or a Kubernetes namespace.
security_fixes:
  - An error about an invalid value no longer shows the login of a URL in it.
