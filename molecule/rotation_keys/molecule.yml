---
# Rotates SSH keys and backup passphrases while clients log in and backups run.
scenario:
  name: rotation_keys
  test_sequence: [create, prepare, converge, side_effect, destroy]
