---
# Version or series to pin installations and upgrades to, quoted: "12.4.1", "12.4" or "12". Empty allows the latest. Only the `upgrade` playbook changes
# an installed version.
grafana_version: ""

# The apt repository for hosts that have no other source for the package: `uris`, `suites`, `components`, `key` (armored, or its URL) and the key's
# `fingerprint`. An empty mapping turns it off.
grafana_repository:
  uris: https://apt.grafana.com
  suites: stable
  components: main
  key: https://apt.grafana.com/gpg.key
  fingerprint: B53AE77BADB630A683046005963FA27710458545

# Port of the web UI.
grafana_port: "{{ lookup('holdfast.platform.port', 'grafana', 'web') }}"

# Prometheus servers to use as data sources, each with `name` and `address`.
grafana_prometheus: "{{ lookup('holdfast.platform.hosts', 'prometheus') }}"

# Whether to add data sources for the site's logs and traces. Every Grafana user can then read them, audit logs included.
grafana_logs: false

# Dashboards, from the view V(dashboards) of P(holdfast.platform.catalog#lookup).
grafana_dashboards: "{{ lookup('holdfast.platform.catalog', 'dashboards') }}"

# Dashboards exported from Grafana as JSON, as paths or glob patterns relative to the inventory.
grafana_dashboard_files: []

# The Grafana folder for the dashboards of `grafana_dashboard_files`.
grafana_dashboard_folder: Imported

# Additional grafana.ini settings by section, such as authentication or SMTP.
grafana_settings: {}

# Teams by name, each with the `folders` that it may `view` or `edit`, and an `email`. Manage team membership in Grafana.
grafana_teams: {}
