---
argument_specs:
  main:
    short_description: Collect the metrics of all services
    description: The variables of defaults/main.yml, with their types.
    options:
      prometheus_members:
        description: Hosts that run Prometheus, with name, address, zone and fqdn each. By default the group prometheus.
        type: list
        elements: dict
      prometheus_port:
        description: Port of the page and of the API.
        type: int
        default: 9090
      prometheus_retention_time:
        description: How long data are kept, with a unit, such as 90d. At least 2h.
        type: str
        default: 15d
      prometheus_retention_size:
        description: How much disk the data may take; the oldest go first. At least 256MB, or 0 for no limit.
        type: raw
        default: 20G
      prometheus_remote_write:
        description: Servers that get a copy of all data, as entries of Prometheus' own remote_write.
        type: list
        elements: dict
        default: []
      prometheus_interval:
        description: Time between two questions.
        type: str
        default: 15s
      prometheus_jobs:
        description: Who is asked, as P(holdfast.platform.metrics#lookup) gives it. By default all services of the site whose
          descriptors have metrics.
        type: list
        elements: dict
      prometheus_extra_jobs:
        description: What Holdfast does not run, as entries of Prometheus' own scrape_configs.
        type: list
        elements: dict
        default: []
      prometheus_rules:
        description: Groups of rules, as Prometheus has them. By default those that the services of the site bring.
        type: list
        elements: dict
      prometheus_extra_rules:
        description: Groups of rules of your own. Mark their templates as !unsafe, for they are Prometheus' and not Ansible's.
        type: list
        elements: dict
        default: []
      prometheus_rule_files:
        description: Rule files or PrometheusRule objects, as paths or glob patterns relative to the inventory. Their templates
          are left alone.
        type: list
        elements: str
        default: []
      prometheus_runbook_url:
        description: URL of your copy of docs/operations/alerts.md, which the alerts link to. Empty removes the links.
        type: str
        default: https://example.org/holdfast/platform/docs/operations/alerts.md
      prometheus_extra_alertmanagers:
        description: Alertmanagers beside those of the site, as entries of Prometheus' own alertmanagers.
        type: list
        elements: dict
        default: []
  verify:
    short_description: Check whether all metrics come, and whether alerts arrive
    description: Reads only. Takes the variables of the entry point main.
    options: {}
