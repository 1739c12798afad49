---
bugfixes:
  - collector - logs and traces keep arriving after a CA rotation. The next run restarts the collector once.
  - collector - ``verify`` sends a test line from each host and reports stalled delivery, and names declared log files that the sandbox hides.
  - collector - log directories that are created or replaced after a run are read, as are those under paths such as ``/var/logs``.
  - >-
    logs, loki - tiers that ``logs_keep`` or ``loki_keep`` leave out keep their default retention, values take units, and unknown keys are refused.
    Indices that a partial ``logs_keep`` had kept for ever now expire, and indices of unknown tiers expire like ``long``.
  - logs - a change of ``logs_replicas`` also applies to existing indices.
  - loki - a dead member no longer keeps the others from becoming ready, and new members start before the others restart.
  - jaeger - members restart one at a time. This needs a new firewall rule, so include ``base`` in the next run.
  - host_health - failed units of other services are reported only with ``failed_units``, so ``verify`` no longer blames every service for them.
security_fixes:
  - loki - the delete API is disabled. Any host of the site could delete all logs through it.
minor_changes:
  - logs - ``logs_max_size`` limits the disk space of logs and traces, and a run warns if the retention would exceed the shard limit.
  - loki - ``remove`` takes a member out of the ring, dead or alive.
  - collector - ``collector_queue`` and ``collector_slow`` take units.
