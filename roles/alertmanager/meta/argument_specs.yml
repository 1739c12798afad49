---
argument_specs:
  main:
    short_description: Tell people what is wrong
    description: The variables of defaults/main.yml, with their types.
    options:
      alertmanager_members:
        description: Hosts that run an Alertmanager, with name, address, zone and fqdn each. By default the group alertmanager.
        type: list
        elements: dict
      alertmanager_port:
        description: Port of the API.
        type: int
        default: 9093
      alertmanager_cluster_port:
        description: Port by which the members talk to each other.
        type: int
        default: 9094
      alertmanager_receivers:
        description: Receivers, as Alertmanager writes them. The first one gets what no route sends elsewhere; without any,
          alerts stand on the page of Prometheus alone.
        type: list
        elements: dict
        default: []
      alertmanager_routes:
        description: Routes to other receivers, as Alertmanager writes them; the first that fits counts.
        type: list
        elements: dict
        default: []
      alertmanager_time_intervals:
        description: Named time intervals, as in Alertmanager's `time_intervals`, for the `active_time_intervals` and `mute_time_intervals`
          of routes.
        type: list
        elements: dict
        default: []
      alertmanager_template_files:
        description: Notification templates, as paths or glob patterns relative to the inventory. The files are copied unchanged.
        type: list
        elements: str
        default: []
      alertmanager_templates:
        description: Notification templates that are already on the hosts, as in Alertmanager's `templates`.
        type: list
        elements: str
        default: []
      alertmanager_heartbeat:
        description: Receiver that is told every minute or two that alerts get through. One that calls a person when this
          stops watches the watchers.
        type: str
        default: ''
      alertmanager_group_by:
        description: Labels of alerts that are told together when they are the same.
        type: list
        elements: str
        default:
          - alertname
          - zone
      alertmanager_group_wait:
        description: How long a first alert waits for others of its group.
        type: str
        default: 15s
      alertmanager_group_interval:
        description: How long news of a group wait after it was told.
        type: str
        default: 5m
      alertmanager_repeat_interval:
        description: After what time a group without news is told again.
        type: str
        default: 4h
      alertmanager_inhibit_rules:
        description: Alerts that silence others, as Alertmanager writes them, beside ours.
        type: list
        elements: dict
        default: []
      alertmanager_global:
        description: Further keys of the section global, such as smtp_smarthost.
        type: dict
        default: {}
  verify:
    short_description: Check whether all members know each other
    description: Reads only. Takes the variables of the entry point main.
    options: {}
