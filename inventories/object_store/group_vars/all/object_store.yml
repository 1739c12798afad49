---
postgresql_databases: {object_store: {}}
postgresql_roles:
  object_store_app: {secret: object_store/database, member_of: [object_store], settings: {role: object_store}}

site_secrets:
  object_store:
    shop: {rotation: alternate}
    auditor: {rotation: alternate}

object_store_buckets:
  uploads:
    lifecycle:
      - {ID: temporary, Status: Enabled, Filter: {Prefix: tmp/}, Expiration: {Days: 7}}
      - {ID: legacy, Status: Enabled, Filter: {Prefix: legacy/}, Expiration: {Date: "2026-01-01T00:00:00Z"}}
  invoices:
    object_lock: {Mode: COMPLIANCE, Days: 1}
    policy:
      Version: "2012-10-17"
      Statement:
        - {Effect: Allow, Principal: {AWS: "arn:aws:iam::000000000000:user/auditor"}, Action: "s3:GetObject", Resource: "arn:aws:s3:::invoices/*"}
  reports:
    versioning: Enabled

object_store_policies:
  shop:
    Version: "2012-10-17"
    Statement:
      - Effect: Allow
        Action: "s3:*"
        Resource: ["arn:aws:s3:::uploads", "arn:aws:s3:::uploads/*", "arn:aws:s3:::invoices", "arn:aws:s3:::invoices/*"]

object_store_users:
  shop: {secret: object_store/shop, policies: [shop]}
  auditor: {secret: object_store/auditor}

# Lab hosts share one disk.
object_store_volume_size: 64MiB
