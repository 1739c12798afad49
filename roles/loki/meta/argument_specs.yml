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
      loki_version:
        description: 'Version or series of Loki 3 to pin installations and upgrades to, quoted: "3.7.6", "3.7" or "3". Only
          the `upgrade` playbook changes an installed version, and a new member always gets the version of the others.'
        type: raw
        version_added: 1.0.0
        default: '3'
      loki_repository:
        description: 'The apt repository for hosts that have no other source for the package: `uris`, `suites`, `components`,
          `key` (armored, or its URL) and the key''s `fingerprint`. An empty mapping turns it off.'
        type: dict
        version_added: 1.0.0
        default:
          uris: https://apt.grafana.com
          suites: stable
          components: main
          key: https://apt.grafana.com/gpg.key
          fingerprint: B53AE77BADB630A683046005963FA27710458545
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
  upgrade:
    short_description: Upgrade Loki, one member at a time
    version_added: 1.0.0
    description: Takes the variables of the entry point main. Installs the latest package that loki_version allows.
    options: {}
  remove:
    short_description: Remove a member from the ring
    description: Takes the variables of the entry point main. A running member flushes its logs first. A dead member does
      not have to be in the inventory.
    options: {}
