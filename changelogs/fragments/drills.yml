---
minor_changes:
  - etcd, Redis, Consul, RabbitMQ and Elasticsearch have restore drills. ``BackupRestoreUntested`` now also covers them, so run a drill after upgrading.
  - "``holdfast drill --all`` runs every drill, continues after a failure, and names the services that were not tested."
bugfixes:
  - A drill that has no host to run on now fails, and a drill that passes updates the restore test metric without a deployment.
