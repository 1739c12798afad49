---
# Members
# -------
# Hosts that run Alertmanager, each with `name`, `address`, `zone` and `fqdn`. They form a cluster that deduplicates notifications.
alertmanager_members: "{{ lookup('holdfast.platform.hosts', 'alertmanager') }}"

# Port of the API.
alertmanager_port: "{{ lookup('holdfast.platform.port', 'alertmanager', 'web') }}"

# Port for cluster traffic between the members.
alertmanager_cluster_port: "{{ lookup('holdfast.platform.port', 'alertmanager', 'cluster') }}"

# Notifications
# -------------
# Receivers, in Alertmanager's format. The first is the default receiver. Without any, alerts appear only in the Prometheus web UI.
alertmanager_receivers: []

# Routes to other receivers, in Alertmanager's format. The first matching route applies.
alertmanager_routes: []

# Named time intervals, as in Alertmanager's `time_intervals`, for the `active_time_intervals` and `mute_time_intervals` of routes.
alertmanager_time_intervals: []

# Notification templates, as paths or glob patterns relative to the inventory. The files are copied unchanged.
alertmanager_template_files: []

# Notification templates that are already on the hosts, as in Alertmanager's `templates`.
alertmanager_templates: []

# Receiver that gets the Watchdog alert every minute or two. Use a dead man's switch that pages you when the alert stops arriving.
alertmanager_heartbeat: ""

# Labels to group alerts by, and how long to wait before a group's first notification, before an update, and before a repeat.
alertmanager_group_by: [alertname, zone]
alertmanager_group_wait: 15s
alertmanager_group_interval: 5m
alertmanager_repeat_interval: 4h

# Additional inhibition rules, in Alertmanager's format. The built-in rules suppress the alerts for each service on a host that is down.
alertmanager_inhibit_rules: []

# Additional keys for the `global` section, such as smtp_smarthost.
alertmanager_global: {}
