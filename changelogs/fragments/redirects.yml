---
security_fixes:
  - Modules no longer follow an HTTP redirect from a service's API with their credentials. Readiness probes still follow redirects, without credentials.
