---
# What the rest of the house knows of a host's foundation.
kind: stateless
everywhere: true
after: []
ports:
  ssh: {number: 22, kept: true}
flows:
  - {from: admin, to: ssh}
secrets:
  # No key, but the name of those that are in use: the keys are made on each host and stay there.
  ssh_host_keys: {length: 16, alphabet: hex, rotation: dual}
  # What the run logs in with, where a site wants that: base_deploy_user.
  deploy_key: {kind: ssh_key, rotation: dual}
inputs:
  base_users: {keys: lines, sudo: bool}
  base_repositories: {uris: words, suites: words, components: words, key: str}
types:
  base_confirm_within: {type: duration, unit: s}
  base_journal_size: {type: size, unit: B, min: 1MiB, allow: [0]}
units: []
verbs: [main, verify, rotate]
