---
bugfixes:
  - An upgrade that fails because its first host is unreachable now expires its alert silence and is recorded as failed.
