---
argument_specs:
  site_metrics:
    short_description: Export the controller's metrics to Prometheus
    description: Covers the age of secrets, rotations in progress, and backups that passed a restore test.
    options: {}
  backup_metrics:
    short_description: Back up a cluster to its repositories
    description: The responsible member takes the backup. Stores the statistics in the fact recorded_metrics.
    options:
      backup_metrics_service:
        description: The service. Its backup settings are stored under this name on the host.
        type: str
        required: true
      backup_metrics_keys:
        description: Statistics from the backup's manifest to record.
        type: list
        elements: str
        required: true
  drill_metrics:
    short_description: Show the result of a drill module
    description: Stores its statistics in the fact recorded_metrics.
    options:
      drill_metrics_result:
        description: The module's result, with statistics and summary.
        type: dict
        required: true
  recorded:
    short_description: Run an operation of a service and record it in the audit log
    description: >-
      Records the start and the end, with the cause of any failure. The operation stores its statistics in the fact recorded_metrics, which it sets in
      a run_once task.
    options:
      recorded_service:
        description: The service whose role implements the operation.
        type: str
        required: true
      recorded_operation:
        description: The operation, which is the name of a task file in the role.
        type: str
        required: true
      recorded_continue:
        description: Whether the hosts continue after a failure. Its cause is then in the fact recorded_failure.
        type: bool
        default: false
  turn:
    short_description: Process one host in a rolling reboot, a rolling restart or a switchover
    description: Records the start and the end in the audit log, and fails if the host's members do not recover.
    options:
      turn_operation:
        description: The operation.
        type: str
        choices: [reboot, restart, switchover]
        required: true
      turn_plan:
        description: The plan, from the module rollout_plan.
        type: dict
        required: true
      turn_timeout:
        description: Seconds for the host to boot, and for its members to recover.
        type: int
        required: true
  silenced:
    short_description: Silence expected alerts in Alertmanager
    description: Runs on any reachable Alertmanager host. Does nothing if the site has no Alertmanager.
    options:
      silenced_labels:
        description: Labels of the alerts to silence, in the format of the silence module.
        type: dict
        required: true
      silenced_state:
        description: Whether to create the silence (present) or expire it (absent).
        type: str
        default: present
      silenced_for:
        description: Duration of the silence.
        type: str
        default: 1h
      silenced_why:
        description: The comment on the silence. If set, absent expires only silences with this comment.
        type: str
      silenced_needed:
        description: Whether to fail if no Alertmanager responds.
        type: bool
        default: false
  upgraded:
    short_description: Upgrade the members of a cluster one at a time, with the leader last
    description: >-
      Run this after the upgrade module has downloaded the pending packages. The service, the packages and the guard come from module_defaults.
      Stores the statistics in the fact recorded_metrics.
    options:
      upgraded_leads:
        description: Whether this member was the leader when its packages were downloaded.
        type: bool
        required: true
      upgraded_members:
        description: All members of the cluster, by name.
        type: list
        elements: str
        required: true
  verified:
    short_description: Verify a service, and collect its problems for the end of the run
    description: >-
      A failure does not end the run for the host, so its other services are also verified. The last play of the `verify` playbook reports all
      problems from the fact verify_wrong.
    options:
      verified_service:
        description: The service whose role implements the verify operation.
        type: str
        required: true
