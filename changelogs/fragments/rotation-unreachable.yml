---
bugfixes:
  - A rotation now stops if a member of the service is unreachable. It used to skip the service, discard the old secret and record a success.
  - A rolling reboot or restart now stops if a connection is lost during a host's maintenance steps, instead of continuing with the next host.
