---
argument_specs:
  main:
    short_description: Show the dashboards of all services
    description: The variables of defaults/main.yml, with their types.
    options:
      grafana_port:
        description: Port of the page.
        type: int
        default: 3000
      grafana_prometheus:
        description: The Prometheus servers that it asks, with name and address each. By default the group prometheus.
        type: list
        elements: dict
      grafana_logs:
        description: Whether to add data sources for the site's logs and traces. Every Grafana user can then read them, audit
          logs included.
        type: bool
        default: false
      grafana_dashboards:
        description: Dashboards, as P(holdfast.platform.dashboards#lookup) gives them. By default those of all services of
          the site.
        type: list
        elements: dict
      grafana_dashboard_files:
        description: Dashboards that Grafana exported as JSON, as paths or glob patterns relative to the inventory.
        type: list
        elements: str
        default: []
      grafana_dashboard_folder:
        description: The Grafana folder for the dashboards of `grafana_dashboard_files`.
        type: str
        default: Imported
      grafana_settings:
        description: 'Further settings of grafana.ini, by section: how people log in, who sends mail.'
        type: dict
        default: {}
      grafana_teams:
        description: Teams by name, each with the `folders` that it may `view` or `edit`, and an `email`. Who belongs to them
          is said in Grafana.
        type: dict
        default: {}
  verify:
    short_description: Log in, and ask for the dashboards
    description: Reads only. Takes the variables of the entry point main.
    options: {}
