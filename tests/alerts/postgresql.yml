---
rule_files: [../../roles/postgresql/meta/alerts.yml]
group_eval_order: [postgresql, holdfast/postgresql/slow]
evaluation_interval: 1m
tests:
  - interval: 1h
    input_series:
      - {series: 'holdfast_backup_finished_timestamp_seconds{service="postgresql", store="backup-a1", host="data-a1"}', values: 0x20}
      - {series: 'holdfast_backup_finished_timestamp_seconds{service="postgresql", store="backup-b1", host="data-a1"}', values: 0x20}
      - {series: 'holdfast_backup_finished_timestamp_seconds{service="postgresql", store="backup-b1", host="data-b1"}', values: 21600x20}
      - {series: 'holdfast_backup_finished_timestamp_seconds{service="postgresql", store="daily", host="data-a1"}', values: 0x20}
      - {series: 'holdfast_backup_interval_seconds{service="postgresql", store="daily", host="data-a1"}', values: 86400x20}
    alert_rule_test:
      - {eval_time: 13h, alertname: BackupTooOld, exp_alerts: []}
      - eval_time: 14h
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {severity: critical, service: postgresql, store: backup-a1}
            exp_annotations:
              summary: backup-a1 has had no new backup of postgresql for 14h 0m 0s
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#backuptooold

  - interval: 1m
    input_series:
      - {series: 'up{job="postgresql/server", host="data-a1", zone="a"}', values: 1x6}
      - {series: 'up{job="postgresql/pgbouncer", host="data-a1", zone="a"}', values: 1x6}
      - {series: 'pg_up{job="postgresql/server", host="data-a1", zone="a"}', values: 1 0x5}
      - {series: 'pgbouncer_up{job="postgresql/pgbouncer", host="data-a1", zone="a"}', values: 1x6}
    alert_rule_test:
      - {eval_time: 2m, alertname: MemberDown, exp_alerts: []}
      - eval_time: 3m
        alertname: MemberDown
        exp_alerts:
          - exp_labels: {severity: critical, service: postgresql, job: postgresql/server, host: data-a1, zone: a}
            exp_annotations:
              summary: postgresql/server on data-a1 has not responded for 2 minutes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown

  - interval: 1m
    input_series:
      - {series: 'pg_stat_activity_count{job="postgresql/server", datname="app", state="active", host="data-a1", zone="a"}', values: 100x3 130x7}
      - {series: 'pg_stat_activity_count{job="postgresql/server", datname="app", state="idle", host="data-a1", zone="a"}', values: 40x10}
      - {series: 'pg_settings_max_connections{job="postgresql/server", host="data-a1", zone="a"}', values: 200x10}
    alert_rule_test:
      - {eval_time: 8m, alertname: PostgresqlConnections, exp_alerts: []}
      - eval_time: 9m
        alertname: PostgresqlConnections
        exp_alerts:
          - exp_labels: {severity: warning, service: postgresql, host: data-a1, zone: a}
            exp_annotations:
              summary: PostgreSQL on data-a1 is using 85% of max_connections
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlconnections

  - interval: 1m
    input_series:
      - {series: 'pgbouncer_pools_client_maxwait_seconds{database="app", user="app_rw", host="data-a1", zone="a"}', values: 0 9x5}
      - {series: 'pgbouncer_pools_client_maxwait_seconds{database="other", user="app_rw", host="data-a1", zone="a"}', values: 0x6}
    alert_rule_test:
      - {eval_time: 2m, alertname: PgbouncerClientsWaiting, exp_alerts: []}
      - eval_time: 3m
        alertname: PgbouncerClientsWaiting
        exp_alerts:
          - exp_labels: {severity: warning, service: postgresql, host: data-a1, zone: a, database: app}
            exp_annotations:
              summary: Clients of database app have been waiting 9s for a connection on data-a1
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#pgbouncerclientswaiting

  - interval: 1m
    input_series:
      - {series: 'patroni_xlog_location{job="postgresql/patroni", scope="lab", host="data-a1", zone="a"}', values: 268435456x10}
      - {series: 'patroni_xlog_location{job="postgresql/patroni", scope="lab", host="data-b1", zone="b"}', values: 0x10}
      - {series: 'patroni_replica{job="postgresql/patroni", scope="lab", host="data-a1", zone="a"}', values: 0x10}
      - {series: 'patroni_replica{job="postgresql/patroni", scope="lab", host="data-b1", zone="b"}', values: 1x10}
      - {series: 'patroni_replica{job="postgresql/patroni", scope="lab", host="data-c1", zone="c"}', values: 1x10}
      - {series: 'patroni_xlog_replayed_location{job="postgresql/patroni", scope="lab", host="data-a1", zone="a"}', values: 0x10}
      - {series: 'patroni_xlog_replayed_location{job="postgresql/patroni", scope="lab", host="data-b1", zone="b"}', values: 268435456 134217728x9}
      - {series: 'patroni_xlog_replayed_location{job="postgresql/patroni", scope="lab", host="data-c1", zone="c"}', values: 268435456x10}
    alert_rule_test:
      - {eval_time: 5m, alertname: PostgresqlReplicationLagHigh, exp_alerts: []}
      - eval_time: 6m
        alertname: PostgresqlReplicationLagHigh
        exp_alerts:
          - exp_labels: {severity: critical, service: postgresql, job: postgresql/patroni, scope: lab, host: data-b1, zone: b}
            exp_annotations:
              summary: The standby data-b1 is 128MiB behind the leader
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlreplicationlaghigh

  - interval: 1m
    input_series:
      - {series: 'pg_replication_slots_pg_wal_lsn_diff{slot_name="data_b1", host="data-a1", zone="a"}', values: 0 3221225472x9}
      - {series: 'pg_replication_slots_pg_wal_lsn_diff{slot_name="data_c1", host="data-a1", zone="a"}', values: 1024x10}
    alert_rule_test:
      - {eval_time: 5m, alertname: PostgresqlSlotRetainingWal, exp_alerts: []}
      - eval_time: 6m
        alertname: PostgresqlSlotRetainingWal
        exp_alerts:
          - exp_labels: {severity: warning, service: postgresql, host: data-a1, zone: a, slot_name: data_b1}
            exp_annotations:
              summary: data-a1 retains 3GiB of WAL for replication slot data_b1, which is not consuming it
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlslotretainingwal

  - interval: 1m
    input_series:
      - {series: 'patroni_sync_standby{job="postgresql/patroni", scope="lab", host="data-b1", zone="b"}', values: 0x10}
      - {series: 'patroni_quorum_standby{job="postgresql/patroni", scope="lab", host="data-b1", zone="b"}', values: 1 0x9}
    alert_rule_test:
      - {eval_time: 5m, alertname: NoSynchronousStandby, exp_alerts: []}
      - eval_time: 6m
        alertname: NoSynchronousStandby
        exp_alerts:
          - exp_labels: {severity: critical, service: postgresql, scope: lab}
            exp_annotations:
              summary: "PostgreSQL cluster lab has no synchronous standby: losing the leader now would lose data"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#nosynchronousstandby

  # The leader's server stops, and no standby is promoted.
  - interval: 1m
    input_series:
      - {series: 'up{job="postgresql/patroni", host="a1"}', values: 1x10}
      - {series: 'up{job="postgresql/patroni", host="b1"}', values: 1x10}
      - {series: 'patroni_primary{job="postgresql/patroni", host="a1"}', values: 1x10}
      - {series: 'patroni_postgres_running{job="postgresql/patroni", host="a1"}', values: 1x4 0x5}
      - {series: 'patroni_primary{job="postgresql/patroni", host="b1"}', values: 0x10}
      - {series: 'patroni_postgres_running{job="postgresql/patroni", host="b1"}', values: 1x10}
    alert_rule_test:
      - {eval_time: 5m, alertname: PostgresqlLeaderless, exp_alerts: []}
      - eval_time: 6m
        alertname: PostgresqlLeaderless
        exp_alerts:
          - exp_labels: {severity: critical, service: postgresql}
            exp_annotations:
              summary: "No PostgreSQL member reports a running leader: writes fail"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlleaderless

  # All members go down while Prometheus restarts, so no series is marked stale.
  - interval: 1m
    input_series:
      - {series: 'up{job="postgresql/patroni", host="a1"}', values: 1x4 0x5}
      - {series: 'up{job="postgresql/haproxy", host="a1"}', values: 1x10}
      - {series: 'patroni_primary{job="postgresql/patroni", host="a1"}', values: 1x4}
      - {series: 'patroni_postgres_running{job="postgresql/patroni", host="a1"}', values: 1x4}
      - {series: 'haproxy_backend_active_servers{proxy="leader", host="a1"}', values: 1x4 0x5}
    alert_rule_test:
      - {eval_time: 5m, alertname: PostgresqlLeaderless, exp_alerts: []}
      - eval_time: 6m
        alertname: PostgresqlLeaderless
        exp_alerts:
          - exp_labels: {severity: critical, service: postgresql}
            exp_annotations:
              summary: "No PostgreSQL member reports a running leader: writes fail"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlleaderless
      - {eval_time: 9m, alertname: PostgresqlLeaderUnreachable, exp_alerts: []}

  # A second leader appears, and the proxy on b1 finds none.
  - interval: 1m
    input_series:
      - {series: 'up{job="postgresql/patroni", host="a1"}', values: 1x10}
      - {series: 'up{job="postgresql/patroni", host="b1"}', values: 1x10}
      - {series: 'up{job="postgresql/haproxy", host="a1"}', values: 1x10}
      - {series: 'up{job="postgresql/haproxy", host="b1"}', values: 1x10}
      - {series: 'patroni_primary{job="postgresql/patroni", host="a1"}', values: 1x10}
      - {series: 'patroni_postgres_running{job="postgresql/patroni", host="a1"}', values: 1x10}
      - {series: 'patroni_primary{job="postgresql/patroni", host="b1"}', values: 0x4 1x5}
      - {series: 'patroni_postgres_running{job="postgresql/patroni", host="b1"}', values: 1x10}
      - {series: 'haproxy_backend_active_servers{proxy="leader", host="a1"}', values: 1x10}
      - {series: 'haproxy_backend_active_servers{proxy="leader", host="b1"}', values: 1x4 0x5}
    alert_rule_test:
      - {eval_time: 5m, alertname: PostgresqlMultipleLeaders, exp_alerts: []}
      - eval_time: 6m
        alertname: PostgresqlMultipleLeaders
        exp_alerts:
          - exp_labels: {severity: critical, service: postgresql}
            exp_annotations:
              summary: "2 PostgreSQL members are leaders"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlmultipleleaders
      - {eval_time: 6m, alertname: PostgresqlLeaderUnreachable, exp_alerts: []}
      - eval_time: 7m
        alertname: PostgresqlLeaderUnreachable
        exp_alerts:
          - exp_labels: {severity: critical, service: postgresql, job: postgresql/haproxy, host: b1}
            exp_annotations:
              summary: "HAProxy on b1 cannot reach the PostgreSQL leader"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlleaderunreachable

  # Patroni stays paused, and the exporter loses access to the statistics.
  - interval: 1m
    input_series:
      - {series: 'up{job="postgresql/server", host="a1"}', values: 1x70}
      - {series: 'patroni_is_paused{host="a1"}', values: 0x4 1x65}
      - {series: 'pg_up{job="postgresql/server", host="a1"}', values: 1x70}
      - {series: 'pg_settings_max_connections{host="a1"}', values: 100x70}
      - {series: 'pg_stat_activity_count{host="a1"}', values: 1x4 stale}
    alert_rule_test:
      - {eval_time: 64m, alertname: PostgresqlFailoverPaused, exp_alerts: []}
      - eval_time: 65m
        alertname: PostgresqlFailoverPaused
        exp_alerts:
          - exp_labels: {severity: warning, service: postgresql}
            exp_annotations:
              summary: "Patroni is paused: PostgreSQL has no automatic failover"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlfailoverpaused
      - {eval_time: 14m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: postgresql, job: postgresql/server, host: a1}
            exp_annotations:
              summary: "postgresql/server on a1 responds, but replication or connection metrics are missing"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing

  # The standby stops receiving WAL after 10 minutes, and the metric disappears after 12. One member has an older value.
  - interval: 1m
    input_series:
      - {series: 'holdfast_standby_synced_timestamp_seconds{service="postgresql", peer="south", host="a1"}', values: 0+60x10 600 600 stale}
      - {series: 'holdfast_standby_synced_timestamp_seconds{service="postgresql", peer="south", host="b1"}', values: 0x30}
      - {series: 'holdfast_standby_fenced{service="postgresql", peer="south", host="a1"}', values: 0x10 1x10}
    alert_rule_test:
      - {eval_time: 15m, alertname: StandbyLagging, exp_alerts: []}
      - eval_time: 30m
        alertname: StandbyLagging
        exp_alerts:
          - exp_labels: {severity: warning, service: postgresql, peer: south}
            exp_annotations:
              summary: Replication between this site and south is 20m 0s behind
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#standbylagging
      - {eval_time: 10m, alertname: SiteFenced, exp_alerts: []}
      - eval_time: 15m
        alertname: SiteFenced
        exp_alerts:
          - exp_labels: {severity: warning, service: postgresql, peer: south}
            exp_annotations:
              summary: A PostgreSQL member may not take writes, because south may be the active site
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#sitefenced

  # A site that has become the standby has no synchronous standby, and no leader for clients.
  - interval: 1m
    input_series:
      - {series: 'patroni_sync_standby{scope="north", host="b1"}', values: 0x20}
      - {series: 'patroni_quorum_standby{scope="north", host="b1"}', values: 1x4 0x16}
      - {series: 'patroni_standby_leader{scope="north", job="postgresql/patroni", host="a1"}', values: 0x4 1x16}
      - {series: 'patroni_postgres_running{scope="north", job="postgresql/patroni", host="a1"}', values: 1x20}
      - {series: 'up{job="postgresql/patroni", host="a1"}', values: 1x20}
      - {series: 'up{job="postgresql/haproxy", host="a1"}', values: 1x20}
    alert_rule_test:
      - {eval_time: 15m, alertname: NoSynchronousStandby, exp_alerts: []}
      - {eval_time: 15m, alertname: PostgresqlLeaderUnreachable, exp_alerts: []}
