---
minor_changes:
  - A refused restart now says that the new configuration is already on the host and applies at the member's next start.
