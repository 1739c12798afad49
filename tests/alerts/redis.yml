---
rule_files: [../../roles/redis/meta/alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="redis", host="data-a1", zone="a"}', values: 1x6}
      - {series: 'up{job="redis", host="data-b1", zone="b"}', values: 1x6}
      - {series: 'redis_up{job="redis", host="data-a1", zone="a"}', values: 1 0x5}
      - {series: 'redis_up{job="redis", host="data-b1", zone="b"}', values: 1x6}
    alert_rule_test:
      - {eval_time: 2m, alertname: MemberDown, exp_alerts: []}
      - eval_time: 3m
        alertname: MemberDown
        exp_alerts:
          - exp_labels: {severity: critical, service: redis, job: redis, host: data-a1, zone: a}
            exp_annotations:
              summary: redis on data-a1 has not responded for 2 minutes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown

  # The primary disappears, and the replica is not promoted.
  - interval: 1m
    input_series:
      - {series: 'up{job="redis", host="a1"}', values: 1x20}
      - {series: 'up{job="redis", host="b1"}', values: 1x20}
      - {series: 'redis_instance_info{job="redis", host="a1", role="master"}', values: 1x4 stale}
      - {series: 'redis_instance_info{job="redis", host="b1", role="slave"}', values: 1x20}
      - {series: 'redis_master_link_up{host="b1"}', values: 1x4 0x15}
    alert_rule_test:
      - {eval_time: 5m, alertname: RedisPrimaryMissing, exp_alerts: []}
      - eval_time: 6m
        alertname: RedisPrimaryMissing
        exp_alerts:
          - exp_labels: {severity: critical, service: redis}
            exp_annotations:
              summary: "No Redis member reports that it is a primary: writes fail"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redisprimarymissing
      - {eval_time: 14m, alertname: RedisReplicationBroken, exp_alerts: []}
      - eval_time: 15m
        alertname: RedisReplicationBroken
        exp_alerts:
          - exp_labels: {severity: warning, service: redis, host: b1}
            exp_annotations:
              summary: "The Redis replica b1 is not connected to its primary"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redisreplicationbroken

  # A second primary appears, without replicas or a Sentinel.
  - interval: 1m
    input_series:
      - {series: 'up{job="redis", host="a1"}', values: 1x15}
      - {series: 'up{job="redis", host="b1"}', values: 1x15}
      - {series: 'up{job="node_exporter", host="a1"}', values: 1x15}
      - {series: 'up{job="node_exporter", host="b1"}', values: 1x15}
      - {series: 'redis_instance_info{job="redis", host="a1", role="master"}', values: 1x15}
      - {series: 'redis_instance_info{job="redis", host="b1", role="master"}', values: _x5 1x10}
      - {series: 'redis_cluster_enabled{job="redis", host="a1"}', values: 0x15}
      - {series: 'redis_connected_slaves{host="a1"}', values: 1x15}
      - {series: 'redis_connected_slaves{host="b1"}', values: 0x15}
      - {series: 'node_systemd_unit_state{name="redis-sentinel.service", state="active", host="a1"}', values: 1x15}
    alert_rule_test:
      - {eval_time: 6m, alertname: RedisMultiplePrimaries, exp_alerts: []}
      - eval_time: 7m
        alertname: RedisMultiplePrimaries
        exp_alerts:
          - exp_labels: {severity: critical, service: redis}
            exp_annotations:
              summary: "2 Redis members are primaries"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redismultipleprimaries
      - {eval_time: 6m, alertname: RedisReplicasMissing, exp_alerts: []}
      - eval_time: 7m
        alertname: RedisReplicasMissing
        exp_alerts:
          - exp_labels: {severity: critical, service: redis, host: b1}
            exp_annotations:
              summary: "The Redis primary b1 has no replica, and by default refuses writes"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redisreplicasmissing
      - {eval_time: 9m, alertname: RedisSentinelDown, exp_alerts: []}
      - eval_time: 10m
        alertname: RedisSentinelDown
        exp_alerts:
          - exp_labels: {severity: warning, service: redis, host: b1}
            exp_annotations:
              summary: "Redis Sentinel on b1 is not running"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redissentineldown

  # Redis Cluster has several primaries and no Sentinel. It fails on a1, and b1 stops reporting its state.
  - interval: 1m
    input_series:
      - {series: 'up{job="redis", host="a1"}', values: 1x15}
      - {series: 'up{job="redis", host="b1"}', values: 1x15}
      - {series: 'up{job="node_exporter", host="a1"}', values: 1x15}
      - {series: 'up{job="node_exporter", host="b1"}', values: 1x15}
      - {series: 'redis_instance_info{job="redis", host="a1", role="master"}', values: 1x15}
      - {series: 'redis_cluster_enabled{job="redis", host="a1"}', values: 1x15}
      - {series: 'redis_instance_info{job="redis", host="b1", role="master"}', values: 1x15}
      - {series: 'redis_cluster_enabled{job="redis", host="b1"}', values: 1x15}
      - {series: 'redis_cluster_state{host="a1"}', values: 1x4 0x10}
      - {series: 'redis_cluster_state{host="b1"}', values: 1x4 stale}
    alert_rule_test:
      - {eval_time: 14m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: redis, job: redis, host: b1}
            exp_annotations:
              summary: "redis on b1 responds, but cluster metrics are missing"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
      - {eval_time: 5m, alertname: RedisClusterDown, exp_alerts: []}
      - eval_time: 6m
        alertname: RedisClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, service: redis, host: a1}
            exp_annotations:
              summary: "Redis Cluster on a1 reports that some or all keys are unavailable"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redisclusterdown
      - {eval_time: 10m, alertname: RedisMultiplePrimaries, exp_alerts: []}
      - {eval_time: 10m, alertname: RedisReplicasMissing, exp_alerts: []}
      - {eval_time: 10m, alertname: RedisSentinelDown, exp_alerts: []}

  # a1 sees a shard fail while the cluster state stays `ok`. b1 only suspects it.
  - interval: 1m
    input_series:
      - {series: 'redis_cluster_state{host="a1"}', values: 1x10}
      - {series: 'redis_cluster_slots_ok{host="a1"}', values: 16384x4 10923x5}
      - {series: 'redis_cluster_slots_pfail{host="a1"}', values: 0x10}
      - {series: 'redis_cluster_state{host="b1"}', values: 1x10}
      - {series: 'redis_cluster_slots_ok{host="b1"}', values: 16384x4 10923x5}
      - {series: 'redis_cluster_slots_pfail{host="b1"}', values: 0x4 5461x5}
    alert_rule_test:
      - {eval_time: 5m, alertname: RedisClusterDown, exp_alerts: []}
      - eval_time: 6m
        alertname: RedisClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, service: redis, host: a1}
            exp_annotations:
              summary: "Redis Cluster on a1 reports that some or all keys are unavailable"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redisclusterdown

  # Disk and memory are full. b1 evicts keys, so its full memory is normal.
  - interval: 1m
    input_series:
      - {series: 'redis_aof_last_write_status{host="a1"}', values: 1x15}
      - {series: 'redis_rdb_last_bgsave_status{host="a1"}', values: 1x4 0x10}
      - {series: 'redis_instance_info{job="redis", host="a1", role="master", maxmemory_policy="noeviction"}', values: 1x15}
      - {series: 'redis_instance_info{job="redis", host="b1", role="slave", maxmemory_policy="allkeys-lru"}', values: 1x15}
      - {series: 'redis_memory_used_bytes{host="a1"}', values: 50x4 95x10}
      - {series: 'redis_memory_used_bytes{host="b1"}', values: 99x15}
      - {series: 'redis_memory_max_bytes{host="a1"}', values: 100x15}
      - {series: 'redis_memory_max_bytes{host="b1"}', values: 100x15}
    alert_rule_test:
      - {eval_time: 6m, alertname: RedisPersistenceFailing, exp_alerts: []}
      - eval_time: 7m
        alertname: RedisPersistenceFailing
        exp_alerts:
          - exp_labels: {severity: critical, service: redis, host: a1}
            exp_annotations:
              summary: "Redis on a1 cannot write to its disk"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redispersistencefailing
      - {eval_time: 9m, alertname: RedisMemoryFull, exp_alerts: []}
      - eval_time: 10m
        alertname: RedisMemoryFull
        exp_alerts:
          - exp_labels: {severity: warning, service: redis, host: a1}
            exp_annotations:
              summary: "Redis on a1 has used 95% of its memory limit and evicts no keys"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#redismemoryfull
