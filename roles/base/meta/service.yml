---
# Descriptor of the base host configuration.
kind: stateless
everywhere: true
after: []
ports:
  ssh: {number: 22, kept: true}
flows:
  - {from: admin, to: ssh}
secrets:
  # Not a key, but the name of the key generation in use. The keys are generated on each host and never leave it.
  ssh_host_keys: {length: 16, alphabet: hex, rotation: dual}
  # The controller's login key, used if the site sets base_deploy_user.
  deploy_key: {kind: ssh_key, rotation: dual}
inputs:
  base_users: {keys: lines, sudo: bool}
  base_repositories: {uris: words, suites: words, components: words, key: str}
types:
  base_confirm_within: {type: duration, unit: s}
  base_journal_size: {type: size, unit: B, min: 1MiB, allow: [0]}
units: []
operations: [main, verify, rotate]
