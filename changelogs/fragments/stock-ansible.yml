---
minor_changes:
  - The cache of unchanged results works under any callback, including that of AWX.
  - Holdfast no longer caches Ansible's templates and module payloads. You can delete ``.cache/templates`` and ``.cache/payloads`` in the collection.
  - A run stops on an ansible-core newer than 2.22. To try one, set ``HOLDFAST_UNTESTED_ANSIBLE`` to its release, such as ``2.23``.
