---
minor_changes:
  - "``holdfast rotate --all`` rotates every secret and the CA."
bugfixes:
  - "``holdfast rotate`` no longer ignores a named secret that is combined with ``--due`` or ``--lost``."
