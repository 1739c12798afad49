---
# The service descriptor, which the rest of the collection reads. All keys: docs/architecture.md
tier: app
kind: stateless
after: [base]
ports:
  web: {number: 8080}
flows:
  - {from: site, to: web}        # allowed clients: here, all hosts of the site
operations: [main, verify]
