---
ancestor: null
releases:
  0.1.0:
    changes:
      release_summary: Initial release, with a multi-zone site model, transactional configuration bundles, secret and certificate management,
        and a PostgreSQL cluster that survives the loss of a zone.
    fragments:
      - 0001-foundation.yml
    modules:
      - description: Apply a role's configuration files as one transaction
        name: bundle
        namespace: ''
      - description: Issue and renew a service's certificates on a host
        name: certificate
        namespace: ''
      - description: Manage etcd users and enable authentication
        name: etcd_auth
        namespace: ''
      - description: Check the health of an etcd cluster
        name: etcd_health
        namespace: ''
      - description: Bootstrap an etcd cluster or join an existing one
        name: etcd_member
        namespace: ''
      - description: Check the health of a host
        name: host_health
        namespace: ''
      - description: Start, restart or reload a service member and wait until it is ready
        name: member
        namespace: ''
      - description: Install a service's packages without starting the service
        name: packages
        namespace: ''
      - description: Manage Patroni's dynamic configuration
        name: patroni_config
        namespace: ''
      - description: Check the health of a PostgreSQL cluster as a client
        name: postgresql_health
        namespace: ''
      - description: Manage PostgreSQL databases, schemas, roles, grants and extensions
        name: postgresql_state
        namespace: ''
      - description: Generate missing site secrets
        name: secrets
        namespace: ''
    plugins:
      callback:
        - description: Show run progress and timing per service
          name: progress
          namespace: null
      filter:
        - description: Build administrators' SSH key files for a bundle
          name: authorized_keys
          namespace: null
        - description: Group addresses and networks by IP family
          name: by_family
          namespace: null
        - description: Build a service's URLs from its hosts
          name: endpoints
          namespace: null
        - description: Render pg_hba.conf entries
          name: pg_hba
          namespace: null
        - description: Order hosts round-robin across zones
          name: spread
          namespace: null
        - description: Find the zone of an address
          name: zone
          namespace: null
      inventory:
        - description: Build hosts, groups, addresses and ports from a site file
          name: site
          namespace: null
      lookup:
        - description: List the user accounts that other services need on a service
          name: clients
          namespace: null
        - description: List the inbound connections that the current host must allow
          name: flows
          namespace: null
        - description: List the packages that only a service upgrade may change
          name: guarded_packages
          namespace: null
        - description: List a service's hosts with their addresses and zones
          name: hosts
          namespace: null
        - description: List service DNS names and the hosts that serve them
          name: names
          namespace: null
        - description: Get a service's port number
          name: port
          namespace: null
        - description: Read a site secret
          name: secret
          namespace: null
        - description: List the addresses allowed to connect to a service port
          name: sources
          namespace: null
    release_date: '2026-11-21'
  0.2.0:
    changes:
      breaking_changes:
        - More invalid input and unsafe runs are rejected, and several defaults change. ``docs/upgrading.md`` lists them, with the restarts to
          expect.
        - Pool ``vars`` override ``group_vars`` for ``all`` and for services, as documented.
        - Task names and messages were reworded, and alerts fire under their new names. Update output parsers, silences and rules in your paging
          service.
        - The controller needs ``netaddr``. Reinstall ``requirements.txt``.
        - The restore playbook rejects ``--tags never``, which restored every service.
        - base - the firewall also filters ports published by containers, such as NodePorts and hostPorts. Add public ones to ``base_firewall_flows``
          before deploying.
        - elasticsearch - snapshots exclude traces and non-audit logs. Set ``elasticsearch_backup_exclude`` to ``[]`` to include them.
        - logs, loki - tiers omitted from ``logs_keep`` or ``loki_keep`` get their default retention. Indices that a partial ``logs_keep`` kept
          forever will expire.
        - nginx - 502 and 503 responses are not retried (``nginx_retry_on``), ``strip`` applies to ``files``, and a single backend name with a
          domain is resolved per request.
      bugfixes:
        - Guard - a rolling restart continued after a member failed to recover (outage).
        - Monitoring - outage alerts also fire when their metric disappears. ``BackupTooOld`` follows the backup schedule.
        - backup_store - a damaged backup file system could be reformatted (data loss).
        - base - a run could lock out administrators or break a jump host. Restarting nftables removed container and Kubernetes rules (outage).
        - consul - a deployment could change a server's version. Restores keep current ACLs, and configuration entries keep zero and false values.
        - elasticsearch - an unknown retention period deleted snapshots, and a restore could select an empty cluster's snapshot or roll back users
          (data loss).
        - etcd - learner promotion could time out, and busy members were considered dead.
        - etcd, kubernetes, postgresql, redis - empty hosts bootstrapped a new cluster despite existing backups. First backups are taken immediately.
        - kong - failed to start after a crash or with invalid ``kong_settings`` (outage). Entities that others depend on are no longer deleted.
          A hybrid upgrade could upgrade a data plane before the control planes.
        - kubernetes - pruning could delete unmanaged objects (data loss). An invalid API server flag is rolled back (outage).
        - logs, loki - log and trace delivery stopped after a CA rotation, and a dead Loki member kept others from becoming ready (outage).
        - nginx - one slow or failing request could disable all backends (outage).
        - postgresql - a failover about a minute after a switchover or a replication reconnect could wait for an unreachable backup store (outage).
        - postgresql - a new cluster's backups could expire its predecessor's WAL, and restores could select a damaged backup or an outdated timeline
          (data loss).
        - postgresql - a quote in PgBouncer's password locked out all clients, and connections could stay on the old leader after an HAProxy reload
          (outage). Silent statements no longer time out after 30 minutes.
        - rabbitmq - queues with messages could be deleted without confirmation, and restores reset passwords and policies (data loss). The firewall
          blocked stream replication.
        - redis - a restore or an ``appendonly`` change could lose data. Switchovers wait until all eligible replicas have caught up.
      deprecated_features:
        - Many options, states, keys, alerts and metrics were renamed to the standard term, such as ``site_give_up`` to ``site_confirm_data_loss``
          and ``CopyOld`` to ``BackupTooOld``. The old names keep working, and no removal is planned. ``docs/upgrading.md`` lists them.
      major_changes:
        - Backup and restore - encrypted backups on ``backup_store`` hosts, PostgreSQL point-in-time recovery, and restore drills. Elasticsearch
          uses its own snapshot repositories.
        - Cluster operations - ``status``, ``connect``, ``restart``, ``reboot``, ``switchover``, ``upgrade``, ``remove``, ``drain`` and ``silence``.
          A guard stops a member only when its cluster can spare it.
        - Custom services - any role with a descriptor takes part in every playbook.
        - Existing hosts - ``assess`` reports what a deployment would replace. PostgreSQL and Redis servers can be adopted with their data.
        - New data services - Redis (Sentinel or Cluster), RabbitMQ, Elasticsearch and Consul.
        - New observability services - Prometheus, Alertmanager, exporters, Grafana, log collection into Elasticsearch or Loki, and Jaeger.
        - New platform services - Kubernetes (kubeadm, with an artifact mirror), nginx, Kong and keepalived.
        - Online rotation of passwords, keys and CAs, and a hash-chained audit log of operations.
        - The ``holdfast`` command creates, deploys and operates a site without a checkout.
      minor_changes:
        - Bundles - with the ``comments`` file setting, a change to comment lines alone restarts nothing.
        - Configuration import - Consul KV exports, RabbitMQ definitions, decK files, Elasticsearch templates, Prometheus rules and Grafana dashboards.
        - Controller - supports ansible-core 2.22, execution environments and AWX. Runs are faster and skip unchanged packages, certificates and
          files.
        - Edge - nginx regex locations, redirects and trusted proxies, and multiple virtual IPs per host.
        - Guard - a changed backup or maintenance schedule is applied even while the cluster is degraded.
        - Inventory - variables are validated before any change. Sizes and durations accept units. Zones can share a network.
        - Kubernetes - OIDC, user kubeconfigs, NetworkPolicy enforcement, custom CNI plugins and crun.
        - Monitoring - alerts for missing leaders, lost quorum, virtual IPs, stalled log delivery and host resources.
        - PostgreSQL - pgAudit, connection logging, extra packages and shorter switchovers.
        - RabbitMQ - client certificates and queue leader rebalancing.
        - Secrets - Vault and OpenBao backends, import of existing secrets and CAs, and credential files for applications.
      release_summary: This release adds the ``holdfast`` command, many services, and day-2 operations. It lists all changes since the original
        0.1.0; the builds ``f6f0da5`` and ``ff3bdb2``, also released as 0.1.0, contain some of them. Read ``docs/upgrading.md`` before upgrading.
      security_fixes:
        - Host facts cannot override site settings. With ``inject_facts_as_vars``, root on one host could obtain another host's certificate.
        - backup_store - deleted backups are retained for seven days, out of the client's reach, so a compromised host cannot erase every backup.
        - base - unknown ``base_users`` keys are rejected in every inventory format; a misspelled ``sudo`` left full privileges. Removed administrators
          cannot log in with keys in their home directories.
        - consul_agent - registering services and writing configuration entries require a token. Agents with anonymously registered services allow
          it, with a warning, until those register with a token.
        - etcd, postgresql - root no longer reads etcd's bootstrap settings from the data directory. Restores work there as the service user,
          preventing symlink attacks.
        - kong - in database mode, routes are never served without their plugins. Nested consumer credentials are hidden in diffs, and consumer
          ``acls`` are preserved.
        - kubernetes - joining nodes get their own identity instead of a token that could impersonate any node. Secret reads by nodes are audited.
          ``images.<name>.digest`` in the lock file pins pulled images.
        - loki - the delete API is disabled. Any site host could delete all logs.
        - postgresql - a drill leaves no backup passphrase on the spare host. Patroni no longer logs its etcd token.
        - redis - key-restricted users cannot load functions or list all keys. A string in ``keys`` no longer grants nearly all keys. The replication
          password file is not group-readable.
        - secrets - requests to a local Vault or OpenBao server bypass proxies, which could see the token.
    fragments:
      - 0.2.0.yml
    modules:
      - description: Install binaries that the distribution does not package
        name: artifact
        namespace: ''
      - description: Import container images into containerd without a registry
        name: images
        namespace: ''
      - description: Create, verify, select and restore a service's backups in its restic repositories
        name: restic
        namespace: ''
      - description: Upgrade the packages of one member of a service, under the guard
        name: upgrade
        namespace: ''
    plugins:
      filter:
        - description: Build the files that back up a service to its repositories
          name: backup_files
          namespace: null
        - description: Convert a comma\-separated string to a list
          name: listed
          namespace: null
        - description: Convert a size, duration, count or retention map of a role
          name: typed
          namespace: null
      lookup:
        - description: List the backup repositories of a service
          name: backup_repositories
          namespace: null
        - description: The content of YAML, JSON or text files, without templating
          name: documents
          namespace: null
        - description: Build the guard for a service with identical members
          name: guard
          namespace: null
        - description: Look up a container image's reference in the lock file
          name: image
          namespace: null
        - description: List the site's SSH jump hosts
          name: jump_hosts
          namespace: null
        - description: Get the metrics endpoints of the site's services
          name: metrics
          namespace: null
        - description: The value of an inventory variable on other hosts of the site
          name: of_hosts
          namespace: null
        - description: The user that the current value of a secret belongs to
          name: user
          namespace: null
    release_date: '2026-12-27'
