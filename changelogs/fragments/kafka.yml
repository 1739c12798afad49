---
major_changes:
  - The service ``kafka`` runs Apache Kafka 4 across three zones, with declared topics, users, ACLs and quotas, their backups, and a standby site.
