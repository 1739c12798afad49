---
argument_specs:
  main:
    short_description: Keep what all hosts say
    description: The variables of defaults/main.yml, with their types.
    options:
      logs_keep:
        description: 'Retention by tier, in days or with a unit such as 12w: `short` is debug logs, `audit` logins and sudo,
          `long` all other logs, and `traces`. A tier that is left out keeps its default.'
        type: dict
        default:
          short: 7
          long: 30
          audit: 365
          traces: 7
      logs_max_size:
        description: Disk space for all logs and traces with their replicas, such as 200GiB. Above it the oldest days are
          deleted early, except audit logs.
        type: raw
        default: unlimited
      logs_replicas:
        description: Number of replicas of each index. A change also applies to existing indices.
        type: raw
        default: 1
      logs_elasticsearch_members:
        description: 'Members of Elasticsearch: `name` and `address` each. By default those of the site.'
        type: list
        elements: dict
      logs_rotation_phase:
        description: Phase that the verb rotate carries out.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
  verify:
    short_description: Check that the lines of all hosts arrive
    description: Reads only. Takes the variables of the entry point main.
    options: {}
  rotate:
    short_description: The part of the logs in a rotation
    description: Takes the variables of the entry point main. Can be run any number of times.
    options: {}
