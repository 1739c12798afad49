---
# The foundation of a host, and what happens when somebody gets it wrong.
scenario:
  name: base
  # Check mode and second runs are covered by the scenarios `smoke`, `full` and `site`.
  test_sequence: [create, prepare, converge, verify, side_effect, destroy]
