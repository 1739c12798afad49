---
minor_changes:
  - Check mode warns that a service is not running only if the service has been deployed.
