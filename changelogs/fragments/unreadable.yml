---
bugfixes:
  - PostgreSQL's backup metrics keep the time of each store's latest backup when a backup fails, so ``BackupTooOld`` fires for a store that stays down.
  - PostgreSQL's hourly backup check no longer leaves a failed unit for an hour when a store does not respond but no backup is due.
  - Check mode waits for a running Consul or Elasticsearch cluster to elect a leader.
  - If check mode cannot read Consul, Elasticsearch or etcd, it warns that everything is reported as a change.
