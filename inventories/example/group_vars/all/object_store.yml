---
# Velero and `create: object_store/...` add their own buckets. Holdfast does not back up objects.
object_store_buckets:
  registry: {}
  snapshots: {}

object_store_policies:
  registry:
    Version: "2012-10-17"
    Statement:
      - {Effect: Allow, Action: "s3:*", Resource: ["arn:aws:s3:::registry", "arn:aws:s3:::registry/*"]}
  snapshots:
    Version: "2012-10-17"
    Statement:
      - {Effect: Allow, Action: "s3:*", Resource: ["arn:aws:s3:::snapshots", "arn:aws:s3:::snapshots/*"]}

object_store_users:
  registry: {secret: object_store/registry, policies: [registry]}
  elasticsearch: {secret: object_store/elasticsearch, policies: [snapshots]}
