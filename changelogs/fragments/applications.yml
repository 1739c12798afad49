---
major_changes:
  - A file in ``apps/`` declares an application, with its units, credentials, route and monitoring. ``holdfast release`` ships a version by a rolling,
    blue-green or canary release, and rolls it back if a check fails. ``holdfast rollback`` and ``holdfast releases`` undo and list releases.
