---
major_changes:
  - Standby sites - PostgreSQL streams to a site that declares ``standby_of``, ``holdfast refresh`` restores Redis, Consul, RabbitMQ and Elasticsearch
    there, and ``holdfast failover`` fences the old site, promotes the standby and updates DNS.
minor_changes:
  - The alerts ``StandbyLagging``, ``StandbyRefreshOverdue`` and ``SiteFenced`` watch a standby pair.
