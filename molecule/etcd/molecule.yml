---
# etcd across three zones: copies and coming back from them, a full database, a host that is lost and replaced.
scenario:
  name: etcd
  # Check mode and second runs are covered by the scenarios `smoke`, `full` and `site`.
  test_sequence: [create, prepare, converge, verify, side_effect, destroy]
