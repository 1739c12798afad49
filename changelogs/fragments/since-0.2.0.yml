---
release_summary: >-
  This release adds application releases, disaster recovery of a whole site, and twelve services. Read ``docs/upgrading.md`` before upgrading.
major_changes:
  - Applications - a file in ``apps/`` declares one. ``holdfast release`` ships it by a rolling, blue-green or canary release, and rolls back if a check fails.
  - Disaster recovery - with ``site_offsite``, every service also backs up to S3. ``holdfast restore --all`` rebuilds a site on empty hosts.
  - Standby sites - a site with ``standby_of`` follows another, and ``holdfast failover`` fences the old site and promotes it.
  - Kubernetes - Helm releases, add-ons and rotating credentials (``kubernetes_apps``), ingress (``kubernetes_gateway``), volume backups (``velero``) and
    an image registry (``registry``).
  - Identity and secrets - Keycloak, single sign-on with ``site_sso``, and OpenBao or Vault.
  - New data services - Kafka, an S3 store (``object_store``), Neo4j, Ollama and pgvector.
  - The log collector is upstream's release, so a site needs no compiler. Run ``holdfast mirror collector`` before deploying.
minor_changes:
  - New commands - ``report`` shows each service's RTO and RPO, ``pin`` locks checksums and image digests, ``drill --all`` tests every restore, and
    ``rotate --all`` rotates every secret and the CA.
  - Distributions - Debian testing, and Debian 12 for some services. Ubuntu is untested. ``redis_flavor`` can select Valkey.
  - Versions - Consul, Grafana, Jaeger, Kong and Loki have a version variable. Hosts get a vendor's repository if no other has the package.
  - PostgreSQL - major upgrades with rollback. Patroni runs unpatched, and new clusters have a 20 s lease.
  - Backups - etcd, Redis, Consul, RabbitMQ and Elasticsearch have restore drills. Elasticsearch and Loki can use the site's object store.
  - Monitoring - ``grafana_database`` stores Grafana's state in PostgreSQL, and ``collector_trace_endpoints`` sends traces to any OTLP endpoint.
  - Guard - if it refuses a restart, the change to that member's files is rolled back, so that a reboot cannot activate it.
  - Custom services - one in another collection can bring its own guard, status and login check, and use the shared reconciler.
  - Plugins - the lookups ``accounts`` and ``catalog`` and the module ``drain_connections`` replace 16 others, whose names keep working.
  - Controller - Holdfast runs stock Ansible, at the same speed under any callback. It stops on an ansible-core newer than 2.22.
security_fixes:
  - kubernetes_objects - the module wrote its objects, including Secrets, to the journal of a control plane node. Rotate them, as ``docs/upgrading.md``
    describes.
  - Modules no longer follow an HTTP redirect from a service's API with their credentials.
  - Error messages hide the login in a URL, etcd's journal omits rejected tokens, and a quoted secret in a log line is masked in full.
bugfixes:
  - Rotation - it stops if a member is unreachable or excluded by ``--limit``, instead of discarding the secret in use (outage). A named secret is no longer
    ignored with ``--due`` or ``--lost``. Rotations of backup keys and of Kong's, Grafana's and Elasticsearch's passwords could fail or time out.
  - Rolling operations - a restart of Kong or the Consul agents stops at the first failed member, and a reboot stops if a connection is lost (outage).
    Kong's control planes are always upgraded first.
  - Upgrades - with ansible-core 2.19, a rolling upgrade stopped before the leader.
  - Guard - a member that missed a single health check was treated as down, and was restarted or rebooted without the lock or a check (outage).
  - Unreachable hosts - backups, drills and ``drain`` work while a member is down. ``logs``, ``remove``, ``evidence`` and drills fail if they reach no host.
    A connection to a frozen member fails after 15 s. An interrupted upgrade expires its silence.
  - postgresql - after a major upgrade or a confirmed data loss, WAL that the previous cluster needs no longer expires early (data loss). After a failover,
    PgBouncer could describe the new leader as a standby (outage), and on an idle cluster the former leader could stay ``starting`` until the next write.
  - backup_store - with OpenSSH 9.8 or newer, a few rejected logins from a host blocked all its backups for a while, and failed a rotation of several keys.
  - Alerts - ``BackupTooOld`` fires for a PostgreSQL backup store that stays down, ``RedisClusterDown`` for a shard without a primary, and
    ``CertificateExpiringSoon`` for Elasticsearch's certificate.
  - rabbitmq - RabbitMQ 4.3's internal exchanges are reconciled and backed up. Objects can be deleted after a rotation of the administrator, and removing a
    definitions file no longer fails later deployments. Inter-node TLS trusts a new CA at once.
  - kubernetes - a worker can replace a lost one with the same name. Manifests can contain emoji, ``53:53`` and ``0o644``. The firewall no longer crashes
    kube-proxy's ``nft``. A rerun waits for a join that is still running.
  - Clusters - several etcd members can join in one run, a Redis Cluster member can join while others restart, and a single Elasticsearch member passes
    ``verify``. A token that Consul 1.15 rejects is no longer treated as valid.
  - grafana - the data sources for logs use a user that exists, ``verify`` queries each data source, and a password reset cannot collide with the first start.
  - The audit log names every secret of a rotation, not only the first 200 characters of the list.
  - Logs - large integers keep their digits, and a backlog reaches Loki with its original timestamps.
  - Check mode - it waits for a leader election, and warns if it cannot read a cluster.
  - A reload of nginx, Kong or HAProxy waits until the new configuration is served, and fails if the server does not apply it.
  - base - SSH settings apply with socket activation, and enabling a running ``ssh.service`` no longer ends SSH access.
  - Installation - ``requirements.txt`` includes passlib and bcrypt, Jaeger's download URL is correct, and keepalived deploys on Debian 12.
  - The inventory of a lab that is not running no longer connects to its declared addresses, which other machines may have.
