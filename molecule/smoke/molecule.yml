---
# The default lab end to end, for `make test`: check mode on empty hosts, deploy, 0 changed, verify, then a restore, the loss of the leader's zone
# under writes, and a rotation.
scenario:
  name: smoke
