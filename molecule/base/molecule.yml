---
# The base host configuration, and how the role handles invalid settings.
scenario:
  name: base
  # Check mode and second runs are covered by the scenarios `smoke`, `full` and `site_check_mode`.
  test_sequence: [create, prepare, converge, verify, side_effect, destroy]
