---
minor_changes:
  - elasticsearch - `elasticsearch_version` pins a version or a series, and a refused upgrade names the next step.
  - elasticsearch - lifecycle policies, pipelines and templates can come from files, such as `elasticsearch_pipeline_files`.
  - elasticsearch - `restore --check` lists the snapshots. A restore by name takes the last snapshot that has the index, and detaches its lifecycle policy.
  - elasticsearch - snapshots leave out traces and all logs but the audit tier. Set `elasticsearch_backup_exclude` to `[]` to include them.
  - elasticsearch - the heap and the drain timeouts take units, and cluster settings may be nested.
  - elasticsearch - `verify` warns when the other zones could not hold the shards of a failed zone.
  - packages - the options `pins` and `defer`.
bugfixes:
  - elasticsearch - a restore no longer takes the snapshot of a new, empty cluster, and refuses to guess between several clusters.
  - elasticsearch - a restore ignores Elasticsearch's own hidden data streams, says when it leaves out the global state, and keeps current users and roles.
  - elasticsearch - a restore never rolls back the users and API keys of the cluster that made the snapshot, unless you ask for it.
  - elasticsearch - a new member gets the version of its cluster, and replicas that wait for a newer member no longer block an upgrade.
  - elasticsearch - indices without replicas no longer block restarts and upgrades.
  - elasticsearch - an unknown period in `elasticsearch_backup_keep` is refused instead of deleting snapshots.
  - elasticsearch - a transient value of a declared cluster setting is cleared, and an index template can be renamed.
  - elasticsearch - node roles without a master or a content tier, and malformed repositories, are refused before a host changes.
