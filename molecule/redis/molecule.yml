---
# Redis across three zones: it forms, survives its primary, takes settings, and refuses bad ones.
scenario:
  name: redis
  # Check mode and second runs are covered by the scenarios `smoke`, `full` and `site`.
  test_sequence: [create, prepare, converge, verify, side_effect, destroy]
