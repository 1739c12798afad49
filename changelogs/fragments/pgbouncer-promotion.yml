---
bugfixes:
  - postgresql - After a failover, PgBouncer could keep describing the new leader as a standby, so clients with ``target_session_attrs`` or ``targetServerType``
    refused it. A role change now resets the pools.
