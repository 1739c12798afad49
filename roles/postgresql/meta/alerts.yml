---
groups:
  - name: postgresql
    rules:
      # Two backups in a row are missing. Earlier releases report no interval.
      - alert: BackupTooOld
        expr: >-
          time() - max by (service, store) (holdfast_backup_finished_timestamp_seconds)
          and time() - max by (service, store) (holdfast_backup_finished_timestamp_seconds
          + 2 * (holdfast_backup_interval_seconds or holdfast_backup_finished_timestamp_seconds * 0 + 6 * 3600)) > 3600
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.store }} has had no new backup of {{ $labels.service }} for {{ $value | humanizeDuration }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#backuptooold

      # The exporters keep responding when their server is down.
      - alert: MemberDown
        expr: >-
          up{job="postgresql/server"} == 1 unless on (host) pg_up == 1
          or up{job="postgresql/pgbouncer"} == 1 unless on (host) pgbouncer_up == 1
        for: 2m
        labels: {severity: critical, service: postgresql}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} has not responded for 2 minutes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown

      - alert: PostgresqlConnections
        expr: sum by (host, zone) (pg_stat_activity_count) / on (host, zone) pg_settings_max_connections > 0.8
        for: 5m
        labels: {severity: warning, service: postgresql}
        annotations:
          summary: "PostgreSQL on {{ $labels.host }} is using {{ $value | humanizePercentage }} of max_connections"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlconnections

      - alert: PgbouncerClientsWaiting
        expr: max by (host, zone, database) (pgbouncer_pools_client_maxwait_seconds) > 5
        for: 2m
        labels: {severity: warning, service: postgresql}
        annotations:
          summary: "Clients of database {{ $labels.database }} have been waiting {{ $value | humanizeDuration }} for a connection on {{ $labels.host }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#pgbouncerclientswaiting

      - alert: PostgresqlReplicationLagHigh
        expr: >-
          max by (scope) (patroni_xlog_location) - on (scope) group_right ()
          (patroni_xlog_replayed_location and on (host) patroni_replica == 1) > 64 * 1024 * 1024
        for: 5m
        labels: {severity: critical, service: postgresql}
        annotations:
          summary: "The standby {{ $labels.host }} is {{ $value | humanize1024 }}B behind the leader"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlreplicationlaghigh

      - alert: PostgresqlSlotRetainingWal
        expr: max by (host, zone, slot_name) (pg_replication_slots_pg_wal_lsn_diff) > 2 * 1024 * 1024 * 1024
        for: 5m
        labels: {severity: warning, service: postgresql}
        annotations:
          summary: "{{ $labels.host }} retains {{ $value | humanize1024 }}B of WAL for replication slot {{ $labels.slot_name }}, which is not consuming it"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlslotretainingwal

      # Only for clusters that recently had one: some use asynchronous replication on purpose.
      - alert: NoSynchronousStandby
        expr: >-
          sum by (scope) (patroni_sync_standby + patroni_quorum_standby) == 0
          and max_over_time(sum by (scope) (patroni_sync_standby + patroni_quorum_standby)[1d:1m]) > 0
          unless on (scope) patroni_standby_leader == 1
        for: 5m
        labels: {severity: critical, service: postgresql}
        annotations:
          summary: "PostgreSQL cluster {{ $labels.scope }} has no synchronous standby: losing the leader now would lose data"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#nosynchronousstandby

      # `up` is checked too: if a member goes down while Prometheus restarts, its last samples stay visible for 5 minutes.
      - record: host:patroni_leader:running
        expr: >-
          group by (host) (
            (patroni_primary == 1 or patroni_standby_leader == 1) and patroni_postgres_running{job="postgresql/patroni"} == 1
            and on (job, host) up == 1
          )

      # Also when no member reports the metrics.
      - alert: PostgresqlLeaderless
        expr: group(up{job="postgresql/patroni"}) unless on () host:patroni_leader:running
        for: 1m
        labels: {severity: critical, service: postgresql}
        annotations:
          summary: "No PostgreSQL member reports a running leader: writes fail"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlleaderless

      - alert: PostgresqlMultipleLeaders
        expr: count(host:patroni_leader:running) > 1
        for: 1m
        labels: {severity: critical, service: postgresql}
        annotations:
          summary: "{{ $value }} PostgreSQL members are leaders"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlmultipleleaders

      - alert: PostgresqlLeaderUnreachable
        expr: >-
          (up{job="postgresql/haproxy"} == 1 unless on (host) haproxy_backend_active_servers{proxy="leader"} > 0)
          and on () host:patroni_leader:running unless on () patroni_standby_leader == 1
        for: 2m
        labels: {severity: critical, service: postgresql}
        annotations:
          summary: "HAProxy on {{ $labels.host }} cannot reach the PostgreSQL leader"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlleaderunreachable

  - name: holdfast/postgresql/slow
    interval: 1m
    rules:
      - alert: PostgresqlFailoverPaused
        expr: max(patroni_is_paused) == 1
        for: 1h
        labels: {severity: warning, service: postgresql}
        annotations:
          summary: "Patroni is paused: PostgreSQL has no automatic failover"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#postgresqlfailoverpaused

      # At both sites of a pair. The alert outlasts its metric by a day.
      - alert: StandbyLagging
        expr: time() - max by (service, peer) (last_over_time(holdfast_standby_synced_timestamp_seconds[1d])) > 300
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Replication between this site and {{ $labels.peer }} is {{ $value | humanizeDuration }} behind"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#standbylagging

      - alert: SiteFenced
        expr: max by (service, peer) (holdfast_standby_fenced) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A PostgreSQL member may not take writes, because {{ $labels.peer }} may be the active site"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#sitefenced

      - alert: MetricsMissing
        expr: >-
          up{job="postgresql/patroni"} == 1 unless on (host) (patroni_sync_standby and patroni_xlog_replayed_location)
          or up{job="postgresql/server"} and pg_up == 1 unless on (host) (pg_stat_activity_count and on (host) pg_settings_max_connections)
          or up{job="postgresql/pgbouncer"} and pgbouncer_up == 1 unless on (host) pgbouncer_pools_client_maxwait_seconds
        for: 10m
        labels: {severity: warning, service: postgresql}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but replication or connection metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
