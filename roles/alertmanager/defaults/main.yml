---
# Members
# -------
# Hosts that run an Alertmanager: `name`, `address`, `zone` and `fqdn` each. They tell each other what was sent.
alertmanager_members: "{{ lookup('holdfast.platform.hosts', 'alertmanager') }}"

# Port of the API.
alertmanager_port: "{{ lookup('holdfast.platform.port', 'alertmanager', 'web') }}"

# Port by which the members talk to each other.
alertmanager_cluster_port: "{{ lookup('holdfast.platform.port', 'alertmanager', 'cluster') }}"

# Who is told
# -----------
# Receivers, as Alertmanager writes them. The first one gets what no route sends elsewhere; without any, alerts stand on the page of Prometheus alone.
alertmanager_receivers: []

# Routes to other receivers, as Alertmanager writes them; the first that fits counts.
alertmanager_routes: []

# Named time intervals, as in Alertmanager's `time_intervals`, for the `active_time_intervals` and `mute_time_intervals` of routes.
alertmanager_time_intervals: []

# Notification templates, as paths or glob patterns relative to the inventory. The files are copied unchanged.
alertmanager_template_files: []

# Notification templates that are already on the hosts, as in Alertmanager's `templates`.
alertmanager_templates: []

# Receiver that is told every minute or two that alerts get through. One that calls a person when this stops watches the watchers.
alertmanager_heartbeat: ""

# What is told together, and how long one alert waits for others, for news, and until it is told again.
alertmanager_group_by: [alertname, zone]
alertmanager_group_wait: 15s
alertmanager_group_interval: 5m
alertmanager_repeat_interval: 4h

# Alerts that silence others, as Alertmanager writes them, beside ours: who has lost a host is not told of each service on it.
alertmanager_inhibit_rules: []

# Further keys of the section `global`, such as smtp_smarthost.
alertmanager_global: {}
