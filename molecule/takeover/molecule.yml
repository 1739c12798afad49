---
# Release f6f0da5 deploys the default lab, with data, backups and an audit log. The current code upgrades it and loses nothing.
scenario:
  name: takeover
  test_sequence: [create, prepare, converge, verify, side_effect, destroy]
ansible:
  playbooks:
    prepare: prepare.yml
