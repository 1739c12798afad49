---
bugfixes:
  - Errors about a site's own secrets name the variable ``site_secrets``.
  - "``holdfast mirror --list`` shows each image's pinned digest, or ``not pinned``."
