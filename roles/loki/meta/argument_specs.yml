---
argument_specs:
  main:
    short_description: Store the logs of all hosts in Loki
    description: The variables of defaults/main.yml, with their types.
    options:
      loki_members:
        description: Hosts that run Loki, each with `name`, `address` and `zone`. Defaults to the group `loki`.
        type: list
        elements: dict
      loki_port:
        description: API port. Clients must present a certificate from the site CA.
        type: int
        default: 3100
      loki_storage:
        description: 'Log storage, in the format of Loki''s `common.storage`: {filesystem: {...}} for a directory that all
          members share, or {s3: {...}}.'
        type: dict
        default: {}
      loki_keep:
        description: 'Retention by tier, in days or with a unit such as 12w: `short` for debug logs, `audit` for logins and
          sudo, `long` for all other logs. An omitted tier keeps its default.'
        type: dict
        default:
          short: 7
          long: 30
          audit: 365
      loki_settings:
        description: Additional settings, in the format of Loki's configuration file.
        type: dict
        default: {}
      loki_remove_member:
        description: Member that `remove` removes from the ring, whether running or dead. Set by `holdfast remove HOST`.
        type: str
        default: remove_host | default('')
      loki_remove_timeout:
        description: Timeout for a running member to flush its logs to storage, in seconds or with a unit such as 30m.
        type: raw
        default: 600
  verify:
    short_description: Check that logs arrive from all hosts
    description: Read-only. Takes the variables of the entry point main.
    options: {}
  remove:
    short_description: Remove a member from the ring
    description: Takes the variables of the entry point main. A running member flushes its logs first. A dead member does
      not have to be in the inventory.
    options: {}
