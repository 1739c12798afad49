---
release_summary: >-
  This release adds the ``holdfast`` command, many services, and day-2 operations. It lists all changes since the original 0.1.0;
  the builds ``f6f0da5`` and ``ff3bdb2``, also released as 0.1.0, contain some of them. Read ``docs/upgrading.md`` before upgrading.

major_changes:
  - The ``holdfast`` command creates, deploys and operates a site without a checkout.
  - New data services - Redis (Sentinel or Cluster), RabbitMQ, Elasticsearch and Consul.
  - New platform services - Kubernetes (kubeadm, with an artifact mirror), nginx, Kong and keepalived.
  - New observability services - Prometheus, Alertmanager, exporters, Grafana, log collection into Elasticsearch or Loki, and Jaeger.
  - Backup and restore - encrypted backups on ``backup_store`` hosts, PostgreSQL point-in-time recovery, and restore drills. Elasticsearch uses its own
    snapshot repositories.
  - Cluster operations - ``status``, ``connect``, ``restart``, ``reboot``, ``switchover``, ``upgrade``, ``remove``, ``drain`` and ``silence``. A guard stops a
    member only when its cluster can spare it.
  - Online rotation of passwords, keys and CAs, and a hash-chained audit log of operations.
  - Existing hosts - ``assess`` reports what a deployment would replace. PostgreSQL and Redis servers can be adopted with their data.
  - Custom services - any role with a descriptor takes part in every playbook.

minor_changes:
  - Controller - supports ansible-core 2.22, execution environments and AWX. Runs are faster and skip unchanged packages, certificates and files.
  - Inventory - variables are validated before any change. Sizes and durations accept units. Zones can share a network.
  - Secrets - Vault and OpenBao backends, import of existing secrets and CAs, and credential files for applications.
  - PostgreSQL - pgAudit, connection logging, extra packages and shorter switchovers.
  - Kubernetes - OIDC, user kubeconfigs, NetworkPolicy enforcement, custom CNI plugins and crun.
  - Configuration import - Consul KV exports, RabbitMQ definitions, decK files, Elasticsearch templates, Prometheus rules and Grafana dashboards.
  - Edge - nginx regex locations, redirects and trusted proxies, and multiple virtual IPs per host.
  - RabbitMQ - client certificates and queue leader rebalancing.
  - Monitoring - alerts for missing leaders, lost quorum, virtual IPs, stalled log delivery and host resources.

breaking_changes:
  - The controller needs ``netaddr``. Reinstall ``requirements.txt``.
  - base - the firewall also filters ports published by containers, such as NodePorts and hostPorts. Add public ones to ``base_firewall_flows`` before
    deploying.
  - logs, loki - tiers omitted from ``logs_keep`` or ``loki_keep`` get their default retention. Indices that a partial ``logs_keep`` kept forever will expire.
  - elasticsearch - snapshots exclude traces and non-audit logs. Set ``elasticsearch_backup_exclude`` to ``[]`` to include them.
  - nginx - 502 and 503 responses are not retried (``nginx_retry_on``), ``strip`` applies to ``files``, and a single backend name with a domain is resolved
    per request.
  - Pool ``vars`` override ``group_vars`` for ``all`` and for services, as documented.
  - The restore playbook rejects ``--tags never``, which restored every service.
  - More invalid input and unsafe runs are rejected, and several defaults change. ``docs/upgrading.md`` lists them, with the restarts to expect.

security_fixes:
  - backup_store - deleted backups are retained for seven days, out of the client's reach, so a compromised host cannot erase every backup.
  - Host facts cannot override site settings. With ``inject_facts_as_vars``, root on one host could obtain another host's certificate.
  - base - unknown ``base_users`` keys are rejected in every inventory format; a misspelled ``sudo`` left full privileges. Removed administrators cannot log
    in with keys in their home directories.
  - consul_agent - registering services and writing configuration entries require a token. Agents with anonymously registered services allow it, with a
    warning, until those register with a token.
  - etcd, postgresql - root no longer reads etcd's bootstrap settings from the data directory. Restores work there as the service user, preventing symlink
    attacks.
  - kong - in database mode, routes are never served without their plugins. Nested consumer credentials are hidden in diffs, and consumer ``acls`` are
    preserved.
  - kubernetes - joining nodes get their own identity instead of a token that could impersonate any node. Secret reads by nodes are audited.
    ``images.<name>.digest`` in the lock file pins pulled images.
  - loki - the delete API is disabled. Any site host could delete all logs.
  - postgresql - a drill leaves no backup passphrase on the spare host. Patroni no longer logs its etcd token.
  - redis - key-restricted users cannot load functions or list all keys. A string in ``keys`` no longer grants nearly all keys. The replication password file
    is not group-readable.
  - secrets - requests to a local Vault or OpenBao server bypass proxies, which could see the token.

bugfixes:
  - backup_store - a damaged backup file system could be reformatted (data loss).
  - base - a run could lock out administrators or break a jump host. Restarting nftables removed container and Kubernetes rules (outage).
  - consul - a deployment could change a server's version. Restores keep current ACLs, and configuration entries keep zero and false values.
  - elasticsearch - an unknown retention period deleted snapshots, and a restore could select an empty cluster's snapshot or roll back users (data loss).
  - etcd - learner promotion could time out, and busy members were considered dead.
  - etcd, kubernetes, postgresql, redis - empty hosts bootstrapped a new cluster despite existing backups. First backups are taken immediately.
  - Guard - a rolling restart continued after a member failed to recover (outage).
  - kong - failed to start after a crash or with invalid ``kong_settings`` (outage). Entities that others depend on are no longer deleted.
  - kubernetes - pruning could delete unmanaged objects (data loss). An invalid API server flag is rolled back (outage).
  - logs, loki - log and trace delivery stopped after a CA rotation, and a dead Loki member kept others from becoming ready (outage).
  - Monitoring - outage alerts also fire when their metric disappears. ``CopyOld`` follows the backup schedule.
  - nginx - one slow or failing request could disable all backends (outage).
  - postgresql - a new cluster's backups could expire its predecessor's WAL, and restores could select a damaged backup or an outdated timeline (data loss).
  - postgresql - a quote in PgBouncer's password locked out all clients, and connections could stay on the old leader after an HAProxy reload (outage). Silent
    statements no longer time out after 30 minutes.
  - rabbitmq - queues with messages could be deleted without confirmation, and restores reset passwords and policies (data loss). The firewall blocked stream
    replication.
  - redis - a restore or an ``appendonly`` change could lose data. Switchovers wait until all eligible replicas have caught up.
