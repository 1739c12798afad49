---
rule_files: [../../roles/elasticsearch/meta/alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'elasticsearch_cluster_health_status{cluster="shop", color="red", host="data-a1"}', values: 0 1x9}
      - {series: 'elasticsearch_cluster_health_status{cluster="shop", color="yellow", host="data-a1"}', values: 1 0x9}
    alert_rule_test:
      - {eval_time: 2m, alertname: ElasticsearchClusterRed, exp_alerts: []}
      - eval_time: 4m
        alertname: ElasticsearchClusterRed
        exp_alerts:
          - exp_labels: {severity: critical, service: elasticsearch, cluster: shop}
            exp_annotations:
              summary: The Elasticsearch cluster is red, so some shards cannot be read or written
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchclusterred
      - {eval_time: 4m, alertname: ElasticsearchClusterYellow, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'elasticsearch_cluster_health_status{cluster="shop", color="yellow", host="data-a1"}', values: 1x90}
      - {series: 'elasticsearch_jvm_memory_used_bytes{area="heap", host="data-a1"}', values: 95x90}
      - {series: 'elasticsearch_jvm_memory_used_bytes{area="heap", host="data-b1"}', values: 95x9 40 95x80}
      - {series: 'elasticsearch_jvm_memory_max_bytes{area="heap", host="data-a1"}', values: 100x90}
      - {series: 'elasticsearch_jvm_memory_max_bytes{area="heap", host="data-b1"}', values: 100x90}
    alert_rule_test:
      - {eval_time: 50m, alertname: ElasticsearchClusterYellow, exp_alerts: []}
      - eval_time: 61m
        alertname: ElasticsearchClusterYellow
        exp_alerts:
          - exp_labels: {severity: warning, service: elasticsearch, cluster: shop}
            exp_annotations:
              summary: The Elasticsearch cluster has been yellow, with missing replica shards, for an hour
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchclusteryellow
      - {eval_time: 10m, alertname: ElasticsearchHeapUsageHigh, exp_alerts: []}
      - eval_time: 20m
        alertname: ElasticsearchHeapUsageHigh
        exp_alerts:
          - exp_labels: {severity: warning, service: elasticsearch, area: heap, host: data-a1}
            exp_annotations:
              summary: Elasticsearch heap usage on data-a1 has been above 90% for 15 minutes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchheapusagehigh

  # The exporters respond, but without the health metrics.
  - interval: 1m
    input_series:
      - {series: 'up{job="elasticsearch", host="a1"}', values: 1x10}
      - {series: 'up{job="elasticsearch", host="b1"}', values: 1x10}
      - {series: 'elasticsearch_cluster_health_number_of_nodes{job="elasticsearch", host="a1"}', values: 2x4 stale}
      - {series: 'elasticsearch_cluster_health_number_of_nodes{job="elasticsearch", host="b1"}', values: 2x4 stale}
    alert_rule_test:
      - {eval_time: 6m, alertname: ElasticsearchMasterless, exp_alerts: []}
      - eval_time: 7m
        alertname: ElasticsearchMasterless
        exp_alerts:
          - exp_labels: {severity: critical, service: elasticsearch}
            exp_annotations:
              summary: "No Elasticsearch node reports the cluster's health: there is probably no master"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchmasterless
      - {eval_time: 7m, alertname: MemberDown, exp_alerts: []}

  # b1 leaves the cluster, and a1 reports no node statistics.
  - interval: 1m
    input_series:
      - {series: 'up{job="elasticsearch", host="a1"}', values: 1x20}
      - {series: 'up{job="elasticsearch", host="b1"}', values: 1x20}
      - {series: 'elasticsearch_cluster_health_number_of_nodes{job="elasticsearch", host="a1"}', values: 2x4 1x15}
      - {series: 'elasticsearch_cluster_health_number_of_nodes{job="elasticsearch", host="b1"}', values: 2x4 stale}
      - {series: 'elasticsearch_jvm_memory_used_bytes{host="a1"}', values: 1x4 stale}
      - {series: 'elasticsearch_filesystem_data_size_bytes{host="a1"}', values: 1x4 stale}
    alert_rule_test:
      - {eval_time: 6m, alertname: MemberDown, exp_alerts: []}
      - eval_time: 7m
        alertname: MemberDown
        exp_alerts:
          - exp_labels: {severity: critical, service: elasticsearch, job: elasticsearch, host: b1}
            exp_annotations:
              summary: "Elasticsearch on b1 is down, has left the cluster or rejects the exporter's login"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown
      - {eval_time: 14m, alertname: ElasticsearchNodesMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: ElasticsearchNodesMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: elasticsearch}
            exp_annotations:
              summary: "The Elasticsearch cluster lacks 1 of its nodes"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchnodesmissing
      - {eval_time: 15m, alertname: ElasticsearchMasterless, exp_alerts: []}
      - {eval_time: 14m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, service: elasticsearch, job: elasticsearch, host: a1}
            exp_annotations:
              summary: "elasticsearch on a1 responds, but heap or disk metrics are missing"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing

  # Disk, shards, the write queue and lifecycle policies.
  - interval: 1m
    input_series:
      - {series: 'elasticsearch_cluster_health_active_shards{host="a1"}', values: 840x4 2000x35}
      - {series: 'elasticsearch_cluster_health_initializing_shards{host="a1"}', values: 0x40}
      - {series: 'elasticsearch_cluster_health_unassigned_shards{host="a1"}', values: 100x40}
      - {series: 'elasticsearch_cluster_health_number_of_data_nodes{host="a1"}', values: 3x40}
      - {series: 'elasticsearch_filesystem_data_available_bytes{host="a1"}', values: 20x4 12x35}
      - {series: 'elasticsearch_filesystem_data_size_bytes{host="a1"}', values: 100x40}
      - {series: 'elasticsearch_thread_pool_rejected_count{host="a1", type="write"}', values: 7x4 8+1x35}
      - {series: 'elasticsearch_thread_pool_rejected_count{host="b1", type="search"}', values: 0+1x40}
      - {series: 'elasticsearch_ilm_index_status{host="a1", index="shop", step="ERROR"}', values: _x5 1x35}
      - {series: 'elasticsearch_ilm_index_status{host="b1", index="shop", step="ERROR"}', values: _x5 1x35}
      - {series: 'elasticsearch_ilm_index_status{host="a1", index="till", step="complete"}', values: 1x40}
    alert_rule_test:
      - {eval_time: 14m, alertname: ElasticsearchDiskWatermark, exp_alerts: []}
      - eval_time: 15m
        alertname: ElasticsearchDiskWatermark
        exp_alerts:
          - exp_labels: {severity: warning, service: elasticsearch, host: a1}
            exp_annotations:
              summary: "The data disk of Elasticsearch on a1 is 88% full"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchdiskwatermark
      - {eval_time: 19m, alertname: ElasticsearchShardLimit, exp_alerts: []}
      - eval_time: 20m
        alertname: ElasticsearchShardLimit
        exp_alerts:
          - exp_labels: {severity: warning, service: elasticsearch}
            exp_annotations:
              summary: "Elasticsearch has reached 70% of its shard limit"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchshardlimit
      - {eval_time: 9m, alertname: ElasticsearchWritesRejected, exp_alerts: []}
      - eval_time: 10m
        alertname: ElasticsearchWritesRejected
        exp_alerts:
          - exp_labels: {severity: warning, service: elasticsearch, host: a1}
            exp_annotations:
              summary: "Elasticsearch on a1 is rejecting writes"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchwritesrejected
      - {eval_time: 34m, alertname: ElasticsearchLifecycleFailing, exp_alerts: []}
      - eval_time: 35m
        alertname: ElasticsearchLifecycleFailing
        exp_alerts:
          - exp_labels: {severity: warning, service: elasticsearch}
            exp_annotations:
              summary: "The lifecycle policy has failed for 1 Elasticsearch indices"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchlifecyclefailing

  # The shard limit was raised.
  - interval: 1m
    input_series:
      - {series: 'elasticsearch_cluster_health_active_shards{host="a1"}', values: 840x4 2000x35}
      - {series: 'elasticsearch_cluster_health_initializing_shards{host="a1"}', values: 0x40}
      - {series: 'elasticsearch_cluster_health_unassigned_shards{host="a1"}', values: 100x40}
      - {series: 'elasticsearch_cluster_health_number_of_data_nodes{host="a1"}', values: 3x40}
      - {series: 'elasticsearch_clustersettings_stats_max_shards_per_node{host="a1"}', values: 2000x40}
    alert_rule_test:
      - {eval_time: 30m, alertname: ElasticsearchShardLimit, exp_alerts: []}
