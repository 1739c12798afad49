---
argument_specs:
  main:
    short_description: Deploy Grafana with the dashboards of all services
    description: The variables of defaults/main.yml, with their types.
    options:
      grafana_version:
        description: 'Version or series to pin installations and upgrades to, quoted: "12.4.1", "12.4" or "12". Empty allows
          the latest. Only the `upgrade` playbook changes an installed version.'
        type: raw
        default: ''
      grafana_repository:
        description: 'The apt repository for hosts that have no other source for the package: `uris`, `suites`, `components`,
          `key` (armored, or its URL) and the key''s `fingerprint`. An empty mapping turns it off.'
        type: dict
        default:
          uris: https://apt.grafana.com
          suites: stable
          components: main
          key: https://apt.grafana.com/gpg.key
          fingerprint: B53AE77BADB630A683046005963FA27710458545
      grafana_port:
        description: Port of the web UI.
        type: int
        default: 3000
      grafana_prometheus:
        description: Prometheus servers to use as data sources, each with name and address. Defaults to the prometheus group.
        type: list
        elements: dict
      grafana_logs:
        description: Whether to add data sources for the site's logs and traces. Every Grafana user can then read them, audit
          logs included.
        type: bool
        default: false
      grafana_dashboards:
        description: Dashboards, from the view V(dashboards) of P(holdfast.platform.catalog#lookup). Defaults to the dashboards
          of all services of the site.
        type: list
        elements: dict
      grafana_dashboard_files:
        description: Dashboards exported from Grafana as JSON, as paths or glob patterns relative to the inventory.
        type: list
        elements: str
        default: []
      grafana_dashboard_folder:
        description: The Grafana folder for the dashboards of `grafana_dashboard_files`.
        type: str
        default: Imported
      grafana_settings:
        description: Additional grafana.ini settings by section, such as authentication or SMTP.
        type: dict
        default: {}
      grafana_teams:
        description: Teams by name, each with the `folders` that it may `view` or `edit`, and an `email`. Manage team membership
          in Grafana.
        type: dict
        default: {}
  verify:
    short_description: Check Grafana's dashboards and query through its data sources
    description: Read-only. Uses the variables of the main entry point.
    options: {}
  upgrade:
    short_description: Upgrade Grafana, one member at a time
    description: Uses the variables of the main entry point. Safe to rerun.
    options: {}
