---
# minutes: typical duration of `make test SCENARIO=name` on two idle cores, excluding builds; omitted if not measured.
# mirror:  artifacts to build first if they are missing from this machine's mirror.
# vendor:  a package that only its vendor publishes. The scenario is skipped unless it is in the mirror.
# command: binaries that this machine must have, separated by spaces. The scenario is skipped without them.
scenarios:
  alerts: {minutes: 13}
  applications: {minutes: 30, mirror: [consul, collector, jaeger], command: npm}
  base: {minutes: 7}
  ca_rotation: {minutes: 32, mirror: &full [consul, collector]}
  consul: {minutes: 14, mirror: [consul]}
  elasticsearch: {minutes: 16, mirror: &logs [collector, jaeger]}
  elasticsearch_rotation: {minutes: 21, mirror: *logs}
  etcd: {minutes: 9}
  full: {minutes: 20, mirror: *full}
  kafka: {minutes: 29, command: mvn}
  kafka_standby: {minutes: 13, command: mvn}
  kafka_upgrade: {minutes: 4, command: mvn}
  keycloak: {minutes: 31, command: mvn}
  keycloak_upgrade: {minutes: 20, command: mvn}
  kong: {minutes: 16, vendor: kong}
  kong_database: {minutes: 20, vendor: kong}
  kong_hybrid: {minutes: 12, vendor: kong}
  kong_sso: {minutes: 14, mirror: [oauth2-proxy], vendor: kong, command: mvn}
  kubernetes:
    minutes: 14
    mirror: &kubernetes [kubernetes, etcd, containerd, cni-plugins, coredns, flannel, kube-network-policies, metrics-server, pause]
  kubernetes_addons:
    minutes: 19
    mirror: &addons [kubernetes, etcd, containerd, cni-plugins, coredns, flannel, kube-network-policies, pause, seaweedfs]
    vendor: images
    command: go micromamba
  kubernetes_apps:
    minutes: 37
    mirror: [collector, kubernetes, etcd, containerd, cni-plugins, coredns, flannel, kube-network-policies, pause]
    vendor: charts
    command: go micromamba
  kubernetes_control_plane: {minutes: 8, mirror: *kubernetes}
  kubernetes_node: {minutes: 13, mirror: *kubernetes}
  kubernetes_operations: {minutes: 13, mirror: *kubernetes}
  kubernetes_recovery: {mirror: *kubernetes}
  kubernetes_rotation: {minutes: 39, mirror: *kubernetes}
  kubernetes_total_loss: {minutes: 18, mirror: *addons, vendor: images, command: go micromamba}
  kubernetes_upgrade: {minutes: 31, mirror: *kubernetes, command: go}
  logs: {minutes: 16, mirror: *logs}
  loki: {minutes: 13, mirror: [collector], vendor: loki}
  neo4j: {minutes: 10, command: mvn}
  nginx: {minutes: 8}
  object_store: {minutes: 17, mirror: [seaweedfs]}
  ollama: {minutes: 5, command: micromamba}
  openbao: {vendor: openbao}
  operations: {minutes: 11, mirror: *full}
  operations_maintenance: {minutes: 16, mirror: *full}
  pgvector: {minutes: 5}
  platform: {minutes: 48, mirror: *full, command: npm}
  postgresql: {minutes: 15}
  postgresql_maintenance: {minutes: 13}
  postgresql_upgrade: {minutes: 13}
  prometheus: {minutes: 13}
  rabbitmq: {minutes: 13}
  reboot: {minutes: 22, mirror: *full}
  redis: {minutes: 12}
  rotation: {minutes: 15}
  rotation_keys: {minutes: 14}
  rotation_killed: {minutes: 54}
  rotation_lost_host: {minutes: 13}
  rotation_tls: {}
  shared_hosts: {minutes: 12, mirror: *kubernetes}
  site: {minutes: 15, mirror: *full}
  site_check_mode: {minutes: 12, mirror: *full}
  site_faults: {minutes: 20, mirror: *full}
  smoke: {minutes: 12}
  sso: {minutes: 23, mirror: [oauth2-proxy], command: mvn micromamba}
  standby: {minutes: 44, mirror: [consul], command: micromamba}
  takeover: {minutes: 11}
  takeover_full: {minutes: 25, mirror: *full}
  total_loss: {minutes: 30, command: micromamba}
  total_loss_full: {minutes: 31, mirror: *full, command: micromamba}
  vault: {minutes: 26, command: go}

# Aliases accepted by SCENARIO=.
aliases:
  edge: [nginx, kong, kong_database, kong_hybrid]
  monitoring: [prometheus, alerts]
