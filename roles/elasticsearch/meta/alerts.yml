---
groups:
  - name: elasticsearch
    rules:
      # Cluster health is scraped from every member. A partitioned member reports its own view.
      - alert: ElasticsearchClusterRed
        expr: max by (cluster) (elasticsearch_cluster_health_status{color="red"}) == 1
        for: 2m
        labels: {severity: critical, service: elasticsearch}
        annotations:
          summary: The Elasticsearch cluster is red, so some shards cannot be read or written
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchclusterred
      - alert: ElasticsearchClusterYellow
        expr: max by (cluster) (elasticsearch_cluster_health_status{color="yellow"}) == 1
        for: 1h
        labels: {severity: warning, service: elasticsearch}
        annotations:
          summary: The Elasticsearch cluster has been yellow, with missing replica shards, for an hour
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchclusteryellow
      - alert: ElasticsearchHeapUsageHigh
        expr: elasticsearch_jvm_memory_used_bytes{area="heap"} / elasticsearch_jvm_memory_max_bytes{area="heap"} > 0.9
        for: 15m
        labels: {severity: warning, service: elasticsearch}
        annotations:
          summary: Elasticsearch heap usage on {{ $labels.host }} has been above 90% for 15 minutes
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchheapusagehigh

      # When its health request fails, the exporter omits these metrics and still responds with status 200.
      - alert: ElasticsearchMasterless
        expr: group(up{job="elasticsearch"}) unless on () (elasticsearch_cluster_health_number_of_nodes{job="elasticsearch"} and on (job, host) up == 1)
        for: 2m
        labels: {severity: critical, service: elasticsearch}
        annotations:
          summary: "No Elasticsearch node reports the cluster's health: there is probably no master"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchmasterless

      - alert: MemberDown
        expr: >-
          (up{job="elasticsearch"} == 1 unless on (host) elasticsearch_cluster_health_number_of_nodes)
          and on () elasticsearch_cluster_health_number_of_nodes
        for: 2m
        labels: {severity: critical, service: elasticsearch}
        annotations:
          summary: "Elasticsearch on {{ $labels.host }} is down, has left the cluster or rejects the exporter's login"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#memberdown

  - name: holdfast/elasticsearch/slow
    interval: 1m
    rules:
      - alert: ElasticsearchNodesMissing
        expr: count(up{job="elasticsearch"}) - min(elasticsearch_cluster_health_number_of_nodes) > 0
        for: 10m
        labels: {severity: warning, service: elasticsearch}
        annotations:
          summary: "The Elasticsearch cluster lacks {{ $value }} of its nodes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchnodesmissing

      - alert: ElasticsearchDiskWatermark
        expr: max by (host, zone) (1 - elasticsearch_filesystem_data_available_bytes / elasticsearch_filesystem_data_size_bytes) > 0.85
        for: 10m
        labels: {severity: warning, service: elasticsearch}
        annotations:
          summary: "The data disk of Elasticsearch on {{ $labels.host }} is {{ $value | humanizePercentage }} full"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchdiskwatermark

      # The limit counts live data nodes, so it falls by a third when one of three zones is lost.
      - alert: ElasticsearchShardLimit
        expr: >-
          max((elasticsearch_cluster_health_active_shards + elasticsearch_cluster_health_initializing_shards + elasticsearch_cluster_health_unassigned_shards)
          / elasticsearch_cluster_health_number_of_data_nodes)
          / (max(elasticsearch_clustersettings_stats_max_shards_per_node) or vector(1000)) > 0.6
        for: 15m
        labels: {severity: warning, service: elasticsearch}
        annotations:
          summary: "Elasticsearch has reached {{ $value | humanizePercentage }} of its shard limit"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchshardlimit

      - alert: ElasticsearchWritesRejected
        expr: sum by (host, zone) (increase(elasticsearch_thread_pool_rejected_count{type="write"}[5m])) > 0
        for: 5m
        labels: {severity: warning, service: elasticsearch}
        annotations:
          summary: "Elasticsearch on {{ $labels.host }} is rejecting writes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchwritesrejected

      - alert: ElasticsearchLifecycleFailing
        expr: count(group by (index) (elasticsearch_ilm_index_status{step="ERROR"}))
        for: 30m
        labels: {severity: warning, service: elasticsearch}
        annotations:
          summary: "The lifecycle policy has failed for {{ $value }} Elasticsearch indices"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#elasticsearchlifecyclefailing

      - alert: MetricsMissing
        expr: >-
          up{job="elasticsearch"} and on (host) elasticsearch_cluster_health_number_of_nodes
          unless on (host) (elasticsearch_jvm_memory_used_bytes and on (host) elasticsearch_filesystem_data_size_bytes)
        for: 10m
        labels: {severity: warning, service: elasticsearch}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but heap or disk metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
