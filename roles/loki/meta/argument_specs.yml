---
argument_specs:
  main:
    short_description: Keep what all hosts say
    description: The variables of defaults/main.yml, with their types.
    options:
      loki_members:
        description: Hosts that run Loki, with `name`, `address` and `zone` each. By default the group `loki`.
        type: list
        elements: dict
      loki_port:
        description: Port of the API. Nobody gets an answer there without a certificate of the site.
        type: int
        default: 3100
      loki_storage:
        description: 'Where lines are kept, as Loki writes it under `common.storage`: {filesystem: {...}} for a directory
          that all members share, or {s3: {...}}.'
        type: dict
        default: {}
      loki_keep:
        description: 'Retention by tier, in days or with a unit such as 12w: `short` is debug logs, `audit` logins and sudo,
          `long` all other logs. A tier that is left out keeps its default.'
        type: dict
        default:
          short: 7
          long: 30
          audit: 365
      loki_settings:
        description: Further settings, as Loki writes them.
        type: dict
        default: {}
      loki_remove_member:
        description: Member that `remove` takes out of the ring, dead or alive. `holdfast remove HOST` sets it.
        type: str
        default: remove_host | default('')
      loki_remove_timeout:
        description: How long a running member may take to flush its logs to the storage, in seconds or with a unit such as
          30m.
        type: raw
        default: 600
  verify:
    short_description: Check that lines of all hosts arrive
    description: Reads only. Takes the variables of the entry point main.
    options: {}
  remove:
    short_description: Take a member out of the ring
    description: Takes the variables of the entry point main. A running member flushes its logs first. A dead one may be gone
      from the inventory.
    options: {}
