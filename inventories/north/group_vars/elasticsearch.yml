---
# The lab machine serves the package: a reduced server with the file layout of the vendor's package (tests/lab/elasticsearch).
base_repositories:
  elastic:
    uris: "{{ lab_packages_proxy }}/mirror/elasticsearch"
    suites: stable
    components: main
    key: "{{ lookup('ansible.builtin.url', lab_packages_proxy ~ '/mirror/elasticsearch/key.asc', split_lines=false) }}"

# The lab's server has no S3 module, so each site reads the other's snapshots from a shared directory.
elasticsearch_repositories:
  own: {type: fs, settings: {location: "/srv/shared/{{ site_name }}"}}
  other: {type: fs, settings: {location: "/srv/shared/{{ site_peer.name }}", readonly: true}}
elasticsearch_standby_repository: other

# The members share one machine's memory and kernel, which allows fewer memory maps than Elasticsearch requires.
elasticsearch_heap: 512
elasticsearch_settings: {node.store.allow_mmap: false}
# The lab's package reports a higher limit to Elasticsearch.
elasticsearch_open_files: 20000

# The disk belongs to the lab machine, and other workloads fill it too.
elasticsearch_cluster_settings:
  cluster.routing.allocation.disk.watermark.low: 150mb
  cluster.routing.allocation.disk.watermark.high: 100mb
  cluster.routing.allocation.disk.watermark.flood_stage: 50mb
