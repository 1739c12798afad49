---
argument_specs:
  main:
    short_description: Deploy and configure an Elasticsearch cluster
    description: The variables of defaults/main.yml, with their types.
    options:
      elasticsearch_group:
        description: Inventory group of the cluster's members.
        type: str
        default: elasticsearch
      elasticsearch_members:
        description: The members, each with `name`, `address`, `zone` and `fqdn`. Defaults to the hosts of elasticsearch_group.
        type: list
        elements: dict
      elasticsearch_node_roles:
        description: 'Node roles: `master` (master-eligible), `data` or a data tier such as `data_hot`, `ingest`, and so on.
          Set them per host for dedicated nodes. An empty list makes a coordinating-only node.'
        type: list
        elements: str
        default:
          - master
          - data
          - ingest
      elasticsearch_cluster_name:
        description: Cluster name. It cannot be changed after bootstrap.
        type: str
        default: site_name | default('holdfast')
      elasticsearch_version:
        description: 'Version or series to pin installations and upgrades to, quoted: "8.19.4", "8.19" or "8". Empty allows
          the latest. Only the `upgrade` playbook changes the version of a running cluster, and a new member always gets the
          cluster''s version.'
        type: raw
        default: ''
      elasticsearch_repository:
        description: 'The apt repository for hosts that have no other source for the package: `uris`, `suites`, `components`,
          `key` (armored, or its URL) and the key''s `fingerprint`. An empty mapping turns it off. Defaults to Elastic''s
          repository for the major version of elasticsearch_version, or for 8.'
        type: dict
        version_added: 1.0.0
      elasticsearch_http_port:
        description: HTTP port for clients.
        type: int
        default: 9200
      elasticsearch_transport_port:
        description: Transport port for traffic between members.
        type: int
        default: 9300
      elasticsearch_metrics_port:
        description: Port of the metrics exporter, which runs only on sites with Prometheus.
        type: int
        default: 9114
      elasticsearch_index_metrics:
        description: Whether the exporter also reports every index and shard. No built-in alert or dashboard needs these metrics,
          and they slow down scrapes of large clusters.
        type: bool
        default: true
      elasticsearch_heap:
        description: Heap size, such as 8GiB; a bare number is in MiB. The host needs twice as much memory. 0 uses Elasticsearch's
          automatic sizing (half of the memory, at most 31 GiB), which suits dedicated hosts.
        type: raw
        default: 0
      elasticsearch_open_files:
        description: Open file limit. Elasticsearch does not start with less than 65535.
        type: int
        default: 65535
      elasticsearch_settings:
        description: Additional elasticsearch.yml settings by name. A change triggers a rolling restart. Settings that the
          cluster depends on are rejected.
        type: dict
        default: {}
      elasticsearch_keystore:
        description: Secure settings for the keystore by name, such as object storage keys. A change triggers a rolling restart.
          Other keystore entries are preserved.
        type: dict
        default: {}
      elasticsearch_cluster_settings:
        description: Persistent cluster settings, with dotted names or nested. They take effect without a restart.
        type: dict
        default: {}
      elasticsearch_repositories:
        description: Snapshot repositories by name, with `type` and `settings`. All members must be able to reach them. Backups
          go to each one that is not `readonly`.
        type: dict
        default: {}
      elasticsearch_offsite:
        description: Whether to also write snapshots to the bucket in site_offsite. Elasticsearch cannot encrypt them. Enabling
          this triggers a rolling restart.
        type: bool
        default: false
      elasticsearch_object_store:
        description: A bucket of the site's object store to also write snapshots to, with the key object_store/elasticsearch.
          A change triggers a rolling restart.
        type: str
        default: ''
      elasticsearch_trusted_ca:
        description: PEM certificates for the JVM to trust in addition to its own, such as the CA of an S3 endpoint. A change
          triggers a rolling restart.
        type: str
        default: ''
      elasticsearch_snapshot_lifecycles:
        description: Snapshot lifecycle management (SLM) policies by name, for snapshots in addition to the scheduled backups.
        type: dict
        default: {}
      elasticsearch_lifecycles:
        description: Index lifecycle management (ILM) policies by name.
        type: dict
        default: {}
      elasticsearch_pipelines:
        description: Ingest pipelines, by name.
        type: dict
        default: {}
      elasticsearch_component_templates:
        description: Component templates, by name.
        type: dict
        default: {}
      elasticsearch_index_templates:
        description: Index templates, by name.
        type: dict
        default: {}
      elasticsearch_lifecycle_files:
        description: 'JSON or YAML files with more lifecycle policies: paths or patterns, relative to the inventory. A file
          holds a request body and is named after the policy, or it holds the response of a GET request.'
        type: list
        elements: str
        default: []
      elasticsearch_pipeline_files:
        description: Files with more ingest pipelines, like elasticsearch_lifecycle_files.
        type: list
        elements: str
        default: []
      elasticsearch_component_template_files:
        description: Files with more component templates, like elasticsearch_lifecycle_files.
        type: list
        elements: str
        default: []
      elasticsearch_index_template_files:
        description: Files with more index templates, like elasticsearch_lifecycle_files.
        type: list
        elements: str
        default: []
      elasticsearch_roles:
        description: Security roles by name, which define the privileges of users.
        type: dict
        default: {}
      elasticsearch_role_mappings:
        description: Role mappings, by name.
        type: dict
        default: {}
      elasticsearch_users:
        description: Application users by name. Each has a `secret`, `roles` as a list or a space-separated string, and an optional
          `full_name`. An alternating secret yields the users `<name>_a` and `<name>_b`. One of them is enabled, or both during
          a rotation.
        type: dict
        no_log: false
        default: {}
      elasticsearch_admin_user:
        description: Administrator name, which alternates between two users with each rotation.
        type: str
        default: lookup('holdfast.platform.user', 'elasticsearch/admin', 'holdfast')
      elasticsearch_admin_password:
        description: Password of elasticsearch_admin_user.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'elasticsearch/admin')
      elasticsearch_copies_password:
        description: Password of the user that takes snapshots.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'elasticsearch/copies')
      elasticsearch_etcd_endpoints:
        description: Base URLs of the etcd members, which hold the lock that lets only one member stop at a time. Defaults
          to the hosts of the etcd group, if the site has one.
        type: list
        elements: str
      elasticsearch_etcd_user:
        description: The etcd user that takes this cluster's lock.
        type: str
        default: lookup('holdfast.platform.user', 'elasticsearch/etcd', 'elasticsearch')
      elasticsearch_etcd_password:
        description: Password of elasticsearch_etcd_user in etcd.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'elasticsearch/etcd')
      elasticsearch_etcd_prefix:
        description: Key prefix of elasticsearch_etcd_user in etcd.
        type: str
        default: /holdfast/elasticsearch/
      elasticsearch_backup_calendar:
        description: Snapshot schedule, as a systemd.time(7) calendar expression.
        type: str
        default: hourly
      elasticsearch_backup_keep:
        description: Number of snapshots to keep per period. Also accepts `last` and `yearly`. Omitted periods keep their
          defaults.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      elasticsearch_backup_exclude:
        description: Patterns of indices and data streams to exclude from snapshots. Defaults to traces and all logs except
          the audit tier, which would otherwise outlive their retention.
        type: list
        elements: str
        default:
          - holdfast-logs-short-*
          - holdfast-logs-long-*
          - holdfast-traces-*
      elasticsearch_restore_time:
        description: 'Snapshot to restore: a name, or a time to select the latest snapshot before it. Empty selects the latest.
          `holdfast restore elasticsearch --to TIME` sets it.'
        type: str
        default: ''
      elasticsearch_restore_indices:
        description: Indices and data streams to restore, with optional `*` wildcards. An empty list restores all missing
          ones.
        type: list
        elements: str
        default: []
      elasticsearch_restore_prefix:
        description: Prefix for the restored names, to restore alongside existing indices.
        type: str
        default: ''
      elasticsearch_restore_cluster:
        description: UUID of the cluster whose snapshot is restored, or `current`. Needed only if snapshots of several clusters
          match.
        type: str
        default: ''
      elasticsearch_restore_global_state:
        description: 'Whether users, roles, API keys, templates, policies and settings are restored too: `always`, `never`,
          or `auto` for a complete restore onto a new, unused cluster.'
        type: str
        choices:
          - auto
          - always
          - never
        default: auto
      elasticsearch_remove_member:
        description: Member to remove from the cluster, running or dead. `holdfast remove HOST` sets it.
        type: str
        default: remove_host | default('')
      elasticsearch_remove_drain:
        description: Timeout for relocating the member's shards, such as 10h; a bare number is in seconds.
        type: raw
        default: 3600
      elasticsearch_standby_repository:
        description: The `readonly` repository with the other site's snapshots. With `elasticsearch_offsite`, the default is
          that site's off-site bucket.
        type: str
        default: ''
      elasticsearch_standby_indices:
        description: Patterns of the indices and data streams that `holdfast refresh` replaces. The site's own logs and traces
          are never replaced.
        type: list
        elements: str
        default:
          - '*'
      elasticsearch_rotation_phase:
        description: Rotation phase to run. playbooks/rotate.yml sets it.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      elasticsearch_rotation_take_over:
        description: Whether to break the rotation lock of a controller that is known to be dead. `holdfast rotate SECRET
          -e rotate_take_over=true` sets it.
        type: bool
        default: false
      elasticsearch_rotation_due:
        description: Whether to renew certificates that are due. `holdfast rotate --due` sets it.
        type: bool
        default: false
      elasticsearch_rotation_drain:
        description: Timeout for applications to switch to the new user, such as 10m; a bare number is in seconds. The rotation
          then stops, and resumes when rerun.
        type: raw
        default: 600
  verify:
    short_description: Check an Elasticsearch cluster
    description: Indexes a document on each member and searches for it on another. Takes the variables of the entry point
      main.
    options: {}
  backup:
    short_description: Take a snapshot of an Elasticsearch cluster now
    description: Takes the variables of the entry point main. Takes a snapshot in each repository, as the hourly timer does,
      and test-restores one index.
    options: {}
  prepare:
    short_description: Install and configure Elasticsearch without starting it
    description: Takes the variables of the main entry point. Afterwards, empty hosts can be restored.
    options: {}
  restore:
    short_description: Restore Elasticsearch indices from a snapshot
    description: Takes the variables of the entry point main. Restores onto running or empty members. Existing indices are
      kept.
    options: {}
  rotate:
    short_description: Rotate the secrets of an Elasticsearch cluster
    description: Takes the variables of the entry point main. Safe to rerun.
    options: {}
  upgrade:
    short_description: Upgrade the packages of an Elasticsearch cluster
    description: Takes the variables of the entry point main. Takes a snapshot, then performs a rolling upgrade, the master
      last.
    options: {}
  remove:
    short_description: Remove a member from an Elasticsearch cluster
    description: Takes the variables of the entry point main. Relocates the member's shards first. The member may be dead
      or no longer in the inventory. Its data stays on disk.
    options: {}
  drill:
    short_description: Test the latest backup of an Elasticsearch cluster
    description: Takes the variables of the main entry point. Restores to a hidden index, and deletes it.
    options: {}
  refresh:
    short_description: Replace a standby's application indices with those of the active site
    description: Takes the variables of the main entry point. Run it with playbooks/refresh.yml, which checks that the site is the standby.
    options: {}
