---
tier: data
kind: quorum
hooks: acme.ledger.hooks
ports: {api: {number: 8443}}
secrets: {admin: {length: 32}}
certificates: {ledger: {owner: root, usage: [server, client], names: [ledger], ports: [api]}}
units: []
probe: {port: api, path: /state}
login: {port: api}
operations: [main, verify, backup]
