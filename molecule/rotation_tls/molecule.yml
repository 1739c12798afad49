---
# Rotates certificates and their CA while clients write, including killed and aborted runs.
scenario:
  name: rotation_tls
  test_sequence: [create, prepare, converge, side_effect, destroy]
