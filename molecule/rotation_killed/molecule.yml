---
# Kills rotations before, at and after every journal write while clients write.
scenario:
  name: rotation_killed
  test_sequence: [create, prepare, converge, side_effect, destroy]
