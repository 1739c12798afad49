---
# Port of the page.
grafana_port: "{{ lookup('holdfast.platform.port', 'grafana', 'web') }}"

# The Prometheus servers that it asks: `name` and `address` each.
grafana_prometheus: "{{ lookup('holdfast.platform.hosts', 'prometheus') }}"

# Whether to add data sources for the site's logs and traces. Every Grafana user can then read them, audit logs included.
grafana_logs: false

# Dashboards, as P(holdfast.platform.dashboards#lookup) gives them.
grafana_dashboards: "{{ lookup('holdfast.platform.dashboards') }}"

# Dashboards that Grafana exported as JSON, as paths or glob patterns relative to the inventory.
grafana_dashboard_files: []

# The Grafana folder for the dashboards of `grafana_dashboard_files`.
grafana_dashboard_folder: Imported

# Further settings of grafana.ini, by section: how people log in, who sends mail.
grafana_settings: {}

# Teams by name, each with the `folders` that it may `view` or `edit`, and an `email`. Who belongs to them is said in Grafana.
grafana_teams: {}
