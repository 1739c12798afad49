---
argument_specs:
  main:
    short_description: Deploy Alertmanager to send alert notifications
    description: The variables of defaults/main.yml, with their types.
    options:
      alertmanager_members:
        description: Hosts that run Alertmanager, each with name, address, zone and fqdn. Defaults to the alertmanager group.
        type: list
        elements: dict
      alertmanager_port:
        description: Port of the API.
        type: int
        default: 9093
      alertmanager_cluster_port:
        description: Port for cluster traffic between the members.
        type: int
        default: 9094
      alertmanager_receivers:
        description: Receivers, in Alertmanager's format. The first is the default receiver. Without any, alerts appear only
          in the Prometheus web UI.
        type: list
        elements: dict
        default: []
      alertmanager_routes:
        description: Routes to other receivers, in Alertmanager's format. The first matching route applies.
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
        description: Receiver that gets the Watchdog alert every minute or two. Use a dead man's switch that pages you when
          the alert stops arriving.
        type: str
        default: ''
      alertmanager_group_by:
        description: Labels to group alerts by.
        type: list
        elements: str
        default:
          - alertname
          - zone
      alertmanager_group_wait:
        description: How long to wait for more alerts before a group's first notification.
        type: str
        default: 15s
      alertmanager_group_interval:
        description: How long to wait after a notification before sending an update for the group.
        type: str
        default: 5m
      alertmanager_repeat_interval:
        description: How long to wait before repeating the notification for an unchanged group.
        type: str
        default: 4h
      alertmanager_inhibit_rules:
        description: Additional inhibition rules, in Alertmanager's format.
        type: list
        elements: dict
        default: []
      alertmanager_global:
        description: Additional keys for the global section, such as smtp_smarthost.
        type: dict
        default: {}
  verify:
    short_description: Check that all members have joined the cluster
    description: Read-only. Uses the variables of the main entry point.
    options: {}
