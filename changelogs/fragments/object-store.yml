---
major_changes:
  - The new service ``object_store`` runs an S3 store on SeaweedFS across three zones, with buckets, policies and users from the inventory.
minor_changes:
  - "``loki_storage`` accepts ``{object_store: BUCKET}`` for a bucket of the site's object store."
  - "``elasticsearch_object_store`` writes snapshots to a bucket of the site's object store."
  - "``elasticsearch_trusted_ca`` adds CAs to the JVM's truststore, and keeps them across upgrades."
