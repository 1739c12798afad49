---
argument_specs:
  main:
    short_description: Form an Elasticsearch cluster or keep it as declared
    description: The variables of defaults/main.yml, with their types.
    options:
      elasticsearch_group:
        description: Inventory group that holds the members of this cluster.
        type: str
        default: elasticsearch
      elasticsearch_members:
        description: 'Hosts that are members: name, address, zone and fqdn each. By default those of elasticsearch_group.'
        type: list
        elements: dict
      elasticsearch_node_roles:
        description: 'What a member does: master (may lead the cluster), data or tiers of it such as data_hot, ingest, and
          so on. An empty list makes a member that only passes requests on.'
        type: list
        elements: str
        default:
          - master
          - data
          - ingest
      elasticsearch_cluster_name:
        description: The cluster's name. It can't change once the cluster is formed.
        type: str
        default: site_name | default('holdfast')
      elasticsearch_version:
        description: 'Version or series that installations and upgrades are limited to, quoted: "8.19.4", "8.19" or "8". Empty
          allows the newest. Only the playbook `upgrade` changes the version of a running cluster, and a new member always
          gets the version of the others.'
        type: raw
        default: ''
      elasticsearch_http_port:
        description: Port for clients.
        type: int
        default: 9200
      elasticsearch_transport_port:
        description: Port by which members talk to each other.
        type: int
        default: 9300
      elasticsearch_metrics_port:
        description: 'Port of the exporter, which gives Elasticsearch''s metrics. It runs where somebody asks: sites with
          Prometheus.'
        type: int
        default: 9114
      elasticsearch_heap:
        description: Heap size, such as 8GiB; a bare number is in MiB. The host needs twice as much memory. 0 is Elasticsearch's
          own rule, half of the memory and at most 31 GiB, for hosts that carry nothing else.
        type: raw
        default: 0
      elasticsearch_open_files:
        description: Files that a member may have open. It does not start below 65535.
        type: int
        default: 65535
      elasticsearch_settings:
        description: Other settings of elasticsearch.yml, by name; a change restarts the members one at a time. What the cluster
          stands on is refused.
        type: dict
        default: {}
      elasticsearch_keystore:
        description: Secure settings for the keystore, by name, such as the keys of an object store; a change restarts the
          members one at a time. Others in it stay.
        type: dict
        default: {}
      elasticsearch_cluster_settings:
        description: Persistent cluster settings, with dotted names or nested. They take effect without a restart.
        type: dict
        default: {}
      elasticsearch_repositories:
        description: Repositories of snapshots, by name, with `type` and `settings`. All members have to reach them; copies
          go into each that is not `readonly`.
        type: dict
        default: {}
      elasticsearch_snapshot_lifecycles:
        description: Policies of snapshot lifecycle management, by name, for snapshots besides the copies below.
        type: dict
        default: {}
      elasticsearch_lifecycles:
        description: Policies of index lifecycle management, by name.
        type: dict
        default: {}
      elasticsearch_pipelines:
        description: Ingest pipelines, by name.
        type: dict
        default: {}
      elasticsearch_component_templates:
        description: Component templates, by name.
        type: dict
        default: {}
      elasticsearch_index_templates:
        description: Index templates, by name.
        type: dict
        default: {}
      elasticsearch_lifecycle_files:
        description: 'JSON or YAML files with more lifecycle policies: paths or patterns, relative to the inventory. A file
          holds a request body and is named after the policy, or it holds the response of a GET request.'
        type: list
        elements: str
        default: []
      elasticsearch_pipeline_files:
        description: Files with more ingest pipelines, like elasticsearch_lifecycle_files.
        type: list
        elements: str
        default: []
      elasticsearch_component_template_files:
        description: Files with more component templates, like elasticsearch_lifecycle_files.
        type: list
        elements: str
        default: []
      elasticsearch_index_template_files:
        description: Files with more index templates, like elasticsearch_lifecycle_files.
        type: list
        elements: str
        default: []
      elasticsearch_roles:
        description: 'Roles, by name: what their users may do.'
        type: dict
        default: {}
      elasticsearch_role_mappings:
        description: Role mappings, by name.
        type: dict
        default: {}
      elasticsearch_users:
        description: What applications log in with, by name, as P(holdfast.platform.elasticsearch_users#lookup) takes them.
        type: dict
        no_log: false
        default: {}
      elasticsearch_admin_user:
        description: The administrator, of whom there are two in turn.
        type: str
        default: lookup('holdfast.platform.user', 'elasticsearch/admin', 'holdfast')
      elasticsearch_admin_password:
        description: Password of elasticsearch_admin_user.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'elasticsearch/admin')
      elasticsearch_copies_password:
        description: What the members make copies with.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'elasticsearch/copies')
      elasticsearch_etcd_endpoints:
        description: Base URLs of the etcd members, where the lock lies that lets one member at a time stop. By default those
          of the group etcd, if the site has one.
        type: list
        elements: str
      elasticsearch_etcd_user:
        description: User in etcd with which a run takes the lock of this cluster.
        type: str
        default: lookup('holdfast.platform.user', 'elasticsearch/etcd', 'elasticsearch')
      elasticsearch_etcd_password:
        description: Password of elasticsearch_etcd_user in etcd.
        type: str
        no_log: true
        default: lookup('holdfast.platform.secret', 'elasticsearch/etcd')
      elasticsearch_etcd_prefix:
        description: Prefix of the keys of elasticsearch_etcd_user in etcd.
        type: str
        default: /holdfast/elasticsearch/
      elasticsearch_backup_calendar:
        description: When a copy goes into the repositories, as systemd.time(7) writes it.
        type: str
        default: hourly
      elasticsearch_backup_keep:
        description: How many snapshots are kept of each period; `last` and `yearly` are possible too. Periods that you leave
          out keep their defaults.
        type: dict
        default:
          hourly: 24
          daily: 7
          weekly: 4
          monthly: 12
      elasticsearch_backup_exclude:
        description: Patterns of indices and data streams that snapshots leave out. By default traces and all logs but the
          audit tier, which would outlive their retention there.
        type: list
        elements: str
        default:
          - holdfast-logs-short-*
          - holdfast-logs-long-*
          - holdfast-traces-*
      elasticsearch_restore_time:
        description: 'Copy that the verb `restore` takes: its name, or a time (the newest copy before it); empty is the newest.
          `holdfast restore elasticsearch --to TIME` sets it.'
        type: str
        default: ''
      elasticsearch_restore_indices:
        description: Indices and data streams that come back, also with `*`; an empty list means all that the cluster lacks.
        type: list
        elements: str
        default: []
      elasticsearch_restore_prefix:
        description: What is put before their names, to have them beside those that are there.
        type: str
        default: ''
      elasticsearch_restore_cluster:
        description: UUID of the cluster whose snapshot is restored, or `current`. Needed only if the snapshots that fit are
          of several clusters.
        type: str
        default: ''
      elasticsearch_restore_global_state:
        description: 'Whether users, roles, API keys, templates, policies and settings are restored too: `always`, `never`,
          or `auto` for a complete restore onto a new, unused cluster.'
        type: str
        choices:
          - auto
          - always
          - never
        default: auto
      elasticsearch_remove_member:
        description: Member that the verb `remove` takes out of the cluster, dead or alive; `holdfast remove HOST` sets it.
        type: str
        default: remove_host | default('')
      elasticsearch_remove_drain:
        description: Time for moving its shards to the other members, such as 10h; a bare number is in seconds.
        type: raw
        default: 3600
      elasticsearch_rotation_phase:
        description: Phase that the verb `rotate` carries out; playbooks/rotate.yml sets it.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
      elasticsearch_rotation_take_over:
        description: Whether the controller that is at work on one is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true`
          sets it.
        type: bool
        default: false
      elasticsearch_rotation_due:
        description: Whether certificates that are old get their successors; `holdfast rotate --due` sets it.
        type: bool
        default: false
      elasticsearch_rotation_drain:
        description: Time for applications to switch to the new user, such as 10m; a bare number is in seconds. After it the
          rotation stops, and resumes when it is run again.
        type: raw
        default: 600
  verify:
    short_description: Check an Elasticsearch cluster
    description: Each member stores a document, and another one finds it. Takes the variables of the entry point main.
    options: {}
  backup:
    short_description: Copy an Elasticsearch cluster into its repositories now
    description: Takes the variables of the entry point main. What the timer on the members does every hour. One index is
      read back from the copy.
    options: {}
  restore:
    short_description: Bring back indices of an Elasticsearch cluster from a copy
    description: Takes the variables of the entry point main. Onto members that run, or onto empty ones. What is there stays.
    options: {}
  rotate:
    short_description: The cluster's part in the rotation of its secrets
    description: Takes the variables of the entry point main. Can be run any number of times.
    options: {}
  upgrade:
    short_description: Bring the packages of an Elasticsearch cluster to their newest versions
    description: Takes the variables of the entry point main. A copy first, then one member at a time, the master last.
    options: {}
  remove:
    short_description: Take a member out of an Elasticsearch cluster
    description: Takes the variables of the entry point main. The others get what it holds first. It may be dead, or gone
      from the inventory. Its data are kept.
    options: {}
