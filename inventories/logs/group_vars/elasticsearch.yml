---
# The package comes from this machine: a reduced server, where the vendor's has its files (tests/lab/elasticsearch).
base_repositories:
  elastic:
    uris: "{{ lab_packages_proxy }}/mirror/elasticsearch"
    suites: stable
    components: main
    key: "{{ lookup('ansible.builtin.url', lab_packages_proxy ~ '/mirror/elasticsearch/key.asc', split_lines=false) }}"

# What a lab's hosts have together, as from a file server.
elasticsearch_repositories:
  shared: {type: fs, settings: {location: /srv/shared/elasticsearch}}

# Three members share the memory of one machine, and its kernel, which maps fewer files than Elasticsearch wants to.
elasticsearch_heap: 512
elasticsearch_settings: {node.store.allow_mmap: false}
# The package there reports more to it.
elasticsearch_open_files: 20000

# The disk is the machine's, and others fill it, too.
elasticsearch_cluster_settings:
  cluster.routing.allocation.disk.watermark.low: 150mb
  cluster.routing.allocation.disk.watermark.high: 100mb
  cluster.routing.allocation.disk.watermark.flood_stage: 50mb
