---
# Rotates every credential while clients write. No operation fails, no matter when the controller is killed.
scenario:
  name: rotation
  test_sequence:
    - create
    - prepare
    - converge
    - side_effect
    - destroy
