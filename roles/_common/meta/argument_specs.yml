---
argument_specs:
  figures:
    short_description: Tell Prometheus what only the controller knows
    description: The age of secrets, rotations under way, and copies that were proven.
    options: {}
  copied:
    short_description: Copy a cluster into its repositories
    description: The member whose turn it is makes the copy. Leaves its figures in the fact recorded_figures.
    options:
      copied_service:
        description: The service, whose backup settings lie on the host under its name.
        type: str
        required: true
      copied_figures:
        description: Figures of the copy's manifest that are recorded.
        type: list
        elements: str
        required: true
  recorded:
    short_description: Carry out a verb of a service and leave evidence of it
    description: >-
      Records the start and the end, with the reason when it failed. The verb leaves its figures in the fact recorded_figures, set in a task that
      runs once.
    options:
      recorded_service:
        description: The service; its role has the verb.
        type: str
        required: true
      recorded_verb:
        description: The verb, a file of the role's tasks.
        type: str
        required: true
  turn:
    short_description: One host's turn in a rolling reboot, a rolling restart or a switchover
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
    short_description: Let the Alertmanagers tell nobody of what is expected
    description: From whichever of their hosts answers. Nothing happens at a site without any.
    options:
      silenced_labels:
        description: What the alerts are about, as the module silence takes it.
        type: dict
        required: true
      silenced_state:
        description: Whether they are to be silent (present), or people are told again (absent).
        type: str
        default: present
      silenced_for:
        description: How long.
        type: str
        default: 1h
      silenced_why:
        description: The reason that others see. Only silences that have it end by absent, if it is given.
        type: str
      silenced_needed:
        description: Whether it is a failure when no Alertmanager answers.
        type: bool
        default: false
  upgraded:
    short_description: Upgrade the members of a cluster one at a time, the leader last
    description: >-
      After the module upgrade has fetched what is due. Defaults of the module (module_defaults) say of which service, which packages and under
      which guard. Leaves its figures in the fact recorded_figures.
    options:
      upgraded_leads:
        description: Whether this member led its cluster when its packages were fetched.
        type: bool
        required: true
      upgraded_members:
        description: All members of the cluster, by name.
        type: list
        elements: str
        required: true
  verified:
    short_description: Verify a service, and keep what is wrong for the end of the run
    description: >-
      A failure does not end the run for the host, so that its other services are asked as well. The playbook `verify` tells all reasons, the fact
      verify_wrong, in its last play.
    options:
      verified_service:
        description: The service; its role has the verb verify.
        type: str
        required: true
