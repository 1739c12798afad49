---
argument_specs:
  main:
    short_description: Deploy Prometheus to scrape the metrics of all services
    description: The variables of defaults/main.yml, with their types.
    options:
      prometheus_members:
        description: Hosts that run Prometheus, each with name, address, zone and fqdn. Defaults to the prometheus group.
        type: list
        elements: dict
      prometheus_port:
        description: Port of the web UI and the API.
        type: int
        default: 9090
      prometheus_retention_time:
        description: Retention time, with a unit, such as 90d. At least 2h.
        type: str
        default: 15d
      prometheus_retention_size:
        description: Maximum disk usage. The oldest data is deleted first. At least 256MB, or 0 for no limit.
        type: raw
        default: 20G
      prometheus_remote_write:
        description: Remote write endpoints that receive all samples, in Prometheus's remote_write format.
        type: list
        elements: dict
        default: []
      prometheus_interval:
        description: Scrape interval.
        type: str
        default: 15s
      prometheus_jobs:
        description: Scrape jobs, from the view V(metrics) of P(holdfast.platform.catalog#lookup). Defaults to all services of
          the site whose descriptors define metrics.
        type: list
        elements: dict
      prometheus_extra_jobs:
        description: Scrape jobs for targets that Holdfast does not manage, in Prometheus's scrape_configs format.
        type: list
        elements: dict
        default: []
      prometheus_rules:
        description: Rule groups, in Prometheus's format. Defaults to the rules of the site's services.
        type: list
        elements: dict
      prometheus_extra_rules:
        description: Additional rule groups. Mark their templates as !unsafe, so that Prometheus evaluates them instead of Ansible.
        type: list
        elements: dict
        default: []
      prometheus_rule_files:
        description: Rule files or PrometheusRule objects, as paths or glob patterns relative to the inventory. Ansible does
          not template them.
        type: list
        elements: str
        default: []
      prometheus_runbook_url:
        description: URL of your copy of docs/operations/alerts.md, which the alerts link to. Empty removes the links.
        type: str
        default: https://example.org/holdfast/platform/docs/operations/alerts.md
      prometheus_extra_alertmanagers:
        description: Alertmanagers in addition to the site's own, in Prometheus's alertmanagers format.
        type: list
        elements: dict
        default: []
  verify:
    short_description: Check the scrape targets and alert delivery
    description: Read-only. Uses the variables of the main entry point.
    options: {}
