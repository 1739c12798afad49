---
security_fixes:
  - >-
    consul_agent - a request without a token can no longer register services or write configuration entries. An agent
    that has services which were registered that way keeps allowing it, with a warning, until they are registered with a
    token. See "Registration needs a token" in ``docs/services/consul.md``.
minor_changes:
  - consul - ``consul_kv_files`` takes files that ``consul kv export`` wrote. Keys no longer need a directory.
  - consul_agent - new ``consul_agent_settings``, ``consul_agent_anonymous_registration`` and the operation ``remove``.
  - consul_agent - agents restart one at a time. Declared checks start as passing, so a restart keeps services in DNS.
  - consul_names - supports hosts with systemd-resolved.
bugfixes:
  - consul - configuration entries keep ``Peer``, zero and false. Entries that depend on each other can change in one run.
  - consul - a plain run no longer changes the version of a server that stores its log in ``raft/wal``.
  - consul - a new server or agent gets the version of the cluster. ``upgrade`` refuses downgrades and unsupported jumps.
  - >-
    consul - a restore keeps today's tokens, roles and policies, reports what came back, and asks for the backup's ID if
    there are backups of more than one cluster.
  - consul_agent - ``upgrade`` waits for the servers, and restarts agents that an interrupted upgrade left running.
  - consul_names - the name server returns to ``/etc/resolv.conf`` when that is rewritten, and ``verify`` names the cause.
  - consul - a peering is deleted when it is no longer in ``consul_peers``, if a run of this release established it.
