---
bugfixes:
  - "With ``secrets_backend: kv``, a missing ``hvac`` library is reported with the command to install it, instead of as a ``NameError``."
