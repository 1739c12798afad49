---
bugfixes:
  - upgrade - a member that had started within the second in which its package was unpacked was restarted again by the next upgrade.
