---
# Owns create and destroy, which the other scenarios share.
scenario:
  name: default
  test_sequence:
    - create
    - destroy
