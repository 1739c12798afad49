---
# End-to-end test of the default lab, for `make test`: check mode on fresh hosts, deploy, 0 changed, verify, then a restore, the loss of the
# leader's zone under write load, and a rotation.
scenario:
  name: smoke
