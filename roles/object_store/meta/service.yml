---
# Service descriptor of the S3 object store, which runs SeaweedFS.
title: Object store
tier: data
kind: quorum
after: [etcd, postgresql]
# SeaweedFS derives a server's gRPC port from its HTTP port, so these pairs are fixed.
ports:
  s3: {number: 8333}
  s3_grpc: {number: 18333, closed: true, fixed: true}
  master: {number: 9333, closed: true, fixed: true}
  master_grpc: {number: 19333, closed: true, fixed: true}
  volume: {number: 9340, closed: true, fixed: true}
  volume_grpc: {number: 19340, closed: true, fixed: true}
  filer: {number: 9350, closed: true, fixed: true}
  filer_grpc: {number: 19350, closed: true, fixed: true}
  master_metrics: {number: 9324}
  volume_metrics: {number: 9325}
  filer_metrics: {number: 9326}
flows:
  - {from: [object_store, tier/app, admin], to: s3}
  - {from: object_store, to: s3_grpc}
  - {from: object_store, to: master}
  - {from: object_store, to: master_grpc}
  - {from: object_store, to: volume}
  - {from: object_store, to: volume_grpc}
  - {from: object_store, to: filer}
  - {from: object_store, to: filer_grpc}
secrets:
  admin: {length: 40, rotation: alternate}        # the access key with which Holdfast manages buckets
  database: {length: 32, rotation: alternate}
  elasticsearch: {length: 40, rotation: alternate}        # for a user `elasticsearch`, if the site declares one
  etcd: {length: 32, rotation: alternate}
  loki: {length: 40, rotation: alternate}         # for a user `loki`, if the site declares one
  registry: {length: 40, rotation: alternate}     # for a user `registry`, if the site declares one
certificates:
  seaweedfs: {owner: seaweedfs, group: seaweedfs, usage: [server, client], names: [s3], ports: [s3]}
login: {port: s3}
probe: {port: s3, path: /healthz}
metrics:
  master: {port: master_metrics, scheme: http}
  volume: {port: volume_metrics, scheme: http}
  filer: {port: filer_metrics, scheme: http}
accounts: {defaults: {policies: []}}
inputs:
  object_store_users: {secret: str, own: bool, policies: words}
types:
  object_store_volume_size: {type: size, unit: MiB, min: 16MiB, max: 30000MiB}
  object_store_rotation_drain: {type: duration, unit: s}
  object_store_remove_timeout: {type: duration, unit: s, min: 1s}
uses:
  etcd: {secret: etcd, prefixes: [/holdfast/object_store/]}
  postgresql: {secret: database}
provides:
  pattern: "[a-z][a-z0-9-]{1,38}[a-z0-9]"
  secret: {length: 40, rotation: alternate}
  settings: {bucket: $name}
  variables:
    object_store_buckets: {$name: {}}
    object_store_users: {$user: {secret: $secret, policies: [$user]}}
    object_store_policies:
      $user:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Action: "s3:*", Resource: ["arn:aws:s3:::$name", "arn:aws:s3:::$name/*"]}]
connects: {etcd: client, postgresql: leader}
binaries: [seaweedfs]
data: [/var/lib/seaweedfs/volume/*.dat]
logs:
  units: [seaweedfs-master.service, seaweedfs-volume.service, seaweedfs-filer.service, holdfast-object-store-repair.service,
          holdfast-object-store-lifecycle.service]
units: [seaweedfs-master.service, seaweedfs-volume.service, seaweedfs-filer.service]
connect:
  ports: [s3]
  users: object_store_users
  example: [aws, --endpoint-url, "https://{name}:{port}", --ca-bundle, "{ca}", s3, ls]
operations: [main, verify, rotate, upgrade, remove]
