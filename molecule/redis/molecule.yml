---
# Redis across three zones: bootstrap, failover, configuration changes, and rejection of invalid settings.
scenario:
  name: redis
  # Check mode and second runs are covered by the scenarios `smoke`, `full` and `site_check_mode`.
  test_sequence: [create, prepare, converge, verify, side_effect, destroy]
