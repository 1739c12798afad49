---
minor_changes:
  - When the guard refuses a restart, the run's change to that member's files is rolled back, so that a crash or reboot cannot activate it.
    In your own roles, pass the ``rollback`` result of ``bundle`` to ``member``.
