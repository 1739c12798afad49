---
# Rotates every secret of a compromised host, including the CA, while clients write.
scenario:
  name: rotation_lost_host
  test_sequence: [create, prepare, converge, side_effect, destroy]
