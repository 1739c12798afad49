---
groups:
  - name: redis
    rules:
      # The exporter stays up when the server is down.
      - alert: MemberDown
        expr: up{job="redis"} == 1 unless on (host) redis_up == 1
        for: 2m
        labels: {severity: critical, service: redis}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} has not responded for 2 minutes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown

      # Also fires when no member reports the metric.
      - alert: RedisPrimaryMissing
        expr: group(up{job="redis"}) unless on () (redis_instance_info{job="redis", role="master"} and on (job, host) up == 1)
        for: 1m
        labels: {severity: critical, service: redis}
        annotations:
          summary: "No Redis member reports that it is a primary: writes fail"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redisprimarymissing

      # The rules do not use the label redis_mode, which Valkey lacks.
      - alert: RedisMultiplePrimaries
        expr: count(redis_instance_info{job="redis", role="master"} unless on (host) redis_cluster_enabled == 1) > 1
        for: 2m
        labels: {severity: critical, service: redis}
        annotations:
          summary: "{{ $value }} Redis members are primaries"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redismultipleprimaries

      - alert: RedisReplicasMissing
        expr: >-
          (max by (host, zone) (redis_instance_info{job="redis", role="master"})
          unless on (host) redis_cluster_enabled == 1 unless on (host) redis_connected_slaves > 0)
          and on () count(up{job="redis"}) > 1
        for: 2m
        labels: {severity: critical, service: redis}
        annotations:
          summary: "The Redis primary {{ $labels.host }} has no replica, and by default refuses writes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redisreplicasmissing

      # The cluster state stays `ok` when a shard fails, because the other shards keep serving. `pfail` is only this member's suspicion.
      - alert: RedisClusterDown
        expr: max by (host, zone) (redis_cluster_state == 0 or redis_cluster_slots_ok + redis_cluster_slots_pfail < 16384)
        for: 1m
        labels: {severity: critical, service: redis}
        annotations:
          summary: "Redis Cluster on {{ $labels.host }} reports that some or all keys are unavailable"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redisclusterdown

      - alert: RedisPersistenceFailing
        expr: max by (host, zone) (redis_aof_last_write_status == 0 or redis_rdb_last_bgsave_status == 0)
        for: 2m
        labels: {severity: critical, service: redis}
        annotations:
          summary: "Redis on {{ $labels.host }} cannot write to its disk"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redispersistencefailing

  - name: holdfast/redis/slow
    interval: 1m
    rules:
      # Sentinel is not scraped, so systemd is the source.
      - alert: RedisSentinelDown
        expr: >-
          max by (host, zone) (redis_instance_info{job="redis"} and on (host) up{job="node_exporter"} == 1)
          unless on (host) redis_cluster_enabled == 1
          unless on (host) node_systemd_unit_state{name="redis-sentinel.service", state="active"} == 1
        for: 5m
        labels: {severity: warning, service: redis}
        annotations:
          summary: "Redis Sentinel on {{ $labels.host }} is not running"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redissentineldown

      - alert: RedisReplicationBroken
        expr: max by (host, zone) (redis_master_link_up) == 0
        for: 10m
        labels: {severity: warning, service: redis}
        annotations:
          summary: "The Redis replica {{ $labels.host }} is not connected to its primary"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redisreplicationbroken

      - alert: MetricsMissing
        expr: up{job="redis"} and on (host) redis_cluster_enabled == 1 unless on (host) redis_cluster_state
        for: 10m
        labels: {severity: warning, service: redis}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but cluster metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing

      - alert: RedisMemoryFull
        expr: >-
          max by (host, zone) (redis_memory_used_bytes / (redis_memory_max_bytes > 0)) > 0.9
          and on (host) redis_instance_info{maxmemory_policy="noeviction"}
        for: 5m
        labels: {severity: warning, service: redis}
        annotations:
          summary: "Redis on {{ $labels.host }} has used {{ $value | humanizePercentage }} of its memory limit and evicts no keys"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redismemoryfull
