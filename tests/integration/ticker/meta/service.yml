---
# A service with a leader, for tests/integration/test_tutorial.py. The leader is the member that has the file /var/lib/ticker/leader.
tier: data
kind: replicated
after: [base]
ports: {web: {number: 8443}}
flows: [{from: site, to: web}]
certificates: {ticker: {owner: root, usage: [server, client], ports: [web]}}
probe: {port: web}
leader: {port: web, path: /leader}
operations: [main, maintenance, switchover]
