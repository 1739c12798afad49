---
# etcd across three zones: backup and restore, a full database, and the replacement of a lost host.
scenario:
  name: etcd
  # Check mode and idempotence are covered by the scenarios `smoke`, `full` and `site_check_mode`.
  test_sequence: [create, prepare, converge, verify, side_effect, destroy]
