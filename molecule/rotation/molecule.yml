---
# Rotates every credential while clients write. No operation fails, even if a run is killed or aborted.
scenario:
  name: rotation
  test_sequence:
    - create
    - prepare
    - converge
    - side_effect
    - destroy
