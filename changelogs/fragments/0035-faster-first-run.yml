---
minor_changes:
  - site.yml - a first run installs the packages of all new services on a host in one apt transaction.
  - restic - backups are uploaded to all repositories in parallel, so one that hangs delays no other.
  - postgresql - HAProxy checks Patroni a third as often while the cluster has a leader. The next run reloads HAProxy.
  - packages, member - systemd is reloaded once per task instead of several times per package and unit.
bugfixes:
  - packages - a package whose script ignores ``policy-rc.d``, such as Loki's, no longer starts before it is configured.
