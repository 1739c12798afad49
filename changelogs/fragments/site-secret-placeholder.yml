---
bugfixes:
  - In check mode, the ``secret`` and ``user`` lookups give a missing secret of ``site_secrets`` a placeholder in its declared format.
