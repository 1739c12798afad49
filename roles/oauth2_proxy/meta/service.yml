---
# Service descriptor for OAuth2 Proxy, which checks logins for nginx and Kong. It runs on their hosts, behind a Unix socket.
title: OAuth2 Proxy
tier: edge
kind: stateless
after: [base]
secrets:
  cookie: {length: 32, rotation: replace}      # encrypts the session cookies
reads: [keycloak/sso_pages]
binaries: [oauth2-proxy]
types:
  oauth2_proxy_session: {type: duration, unit: s, min: 1m}
units: [oauth2-proxy.service, oauth2-proxy.socket]
operations: [main, verify]
