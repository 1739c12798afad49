---
# Servers
# -------
# Hosts that run Prometheus, each with `name`, `address`, `zone` and `fqdn`. Each server keeps a full, independent data set.
prometheus_members: "{{ lookup('holdfast.platform.hosts', 'prometheus') }}"

# Port of the web UI and the API.
prometheus_port: "{{ lookup('holdfast.platform.port', 'prometheus', 'web') }}"

# Storage
# -------
# Retention time and maximum disk usage. The first limit reached applies. Both require a unit; 0 disables a limit.
prometheus_retention_time: 15d
prometheus_retention_size: 20G

# Remote write endpoints that receive all samples, in Prometheus's `remote_write` format.
prometheus_remote_write: []

# Scraping
# --------
# Scrape interval.
prometheus_interval: 15s

# Scrape jobs, from the view V(metrics) of P(holdfast.platform.catalog#lookup).
prometheus_jobs: "{{ lookup('holdfast.platform.catalog', 'metrics') }}"

# Scrape jobs for targets that Holdfast does not manage, in Prometheus's `scrape_configs` format.
prometheus_extra_jobs: []

# Alerts
# ------
# Rule groups, in Prometheus's format. Defaults to the rules of the site's services.
prometheus_rules: "{{ lookup('holdfast.platform.catalog', 'alert_rules') }}"

# Additional rule groups. Mark their templates as `!unsafe`, so that Prometheus evaluates them instead of Ansible.
prometheus_extra_rules: []

# Rule files or PrometheusRule objects, as paths or glob patterns relative to the inventory. Ansible does not template them.
prometheus_rule_files: []

# URL of your copy of docs/operations/alerts.md, which the alerts link to. Empty removes the links.
prometheus_runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md

# Alertmanagers in addition to the site's own, in Prometheus's `alertmanagers` format.
prometheus_extra_alertmanagers: []
