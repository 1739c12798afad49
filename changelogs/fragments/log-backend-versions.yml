---
minor_changes:
  - Loki has ``loki_version`` and ``upgrade``, and a new member gets the version of the others.
  - Hosts with no other source for Elasticsearch or Loki get the vendor's repository (``elasticsearch_repository``, ``loki_repository``).
  - The ``packages`` module also creates its ``users`` with ``defer``.
