---
argument_specs:
  main:
    short_description: Store the logs of all hosts in Elasticsearch
    description: The variables of defaults/main.yml, with their types.
    options:
      logs_keep:
        description: 'Retention by tier, in days or with a unit such as 12w: `short` for debug logs, `audit` for logins and
          sudo, `long` for all other logs, and `traces`. An omitted tier keeps its default.'
        type: dict
        default:
          short: 7
          long: 30
          audit: 365
          traces: 7
      logs_max_size:
        description: Disk space limit for all logs and traces including replicas, such as 200GiB. Above it, the oldest days
          are deleted early, except audit logs.
        type: raw
        default: unlimited
      logs_replicas:
        description: Number of replicas of each index. A change also applies to existing indices.
        type: raw
        default: 1
      logs_elasticsearch_members:
        description: Elasticsearch members, each with `name` and `address`. Defaults to the site's members.
        type: list
        elements: dict
      logs_rotation_phase:
        description: Rotation phase that the `rotate` entry point runs. Set by playbooks/rotate.yml.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
  verify:
    short_description: Check that logs arrive from all hosts
    description: Read-only. Takes the variables of the entry point main.
    options: {}
  rotate:
    short_description: Run the logs service's steps of a secret rotation
    description: Idempotent. Takes the variables of the entry point main.
    options: {}
