---
major_changes:
  - The new service ``velero`` backs up a cluster's volumes to the site's object store and off-site bucket, and takes part in ``backup``, ``drill``,
    ``restore`` and the restore of a whole site.
minor_changes:
  - With ``create`` in ``kubernetes_apps_credentials``, or ``needs`` in a descriptor, one line declares a PostgreSQL database, a Redis user, a RabbitMQ
    virtual host or a bucket, with its user and secret.
  - The Kubernetes API's port is open to Vault's members.
