---
# Servers
# -------
# Hosts that run Prometheus: `name`, `address`, `zone` and `fqdn` each. Each of them has all data by itself.
prometheus_members: "{{ lookup('holdfast.platform.hosts', 'prometheus') }}"

# Port of the page and of the API.
prometheus_port: "{{ lookup('holdfast.platform.port', 'prometheus', 'web') }}"

# Data
# ----
# How long data are kept, and how much of them: what is reached first counts. Both need a unit; 0 switches that limit off.
prometheus_retention_time: 15d
prometheus_retention_size: 20G

# Servers that get a copy of all data, as entries of Prometheus' own `remote_write`.
prometheus_remote_write: []

# Who is asked
# ------------
# Time between two questions.
prometheus_interval: 15s

# Who is asked, as P(holdfast.platform.metrics#lookup) gives it.
prometheus_jobs: "{{ lookup('holdfast.platform.metrics') }}"

# What Holdfast does not run, as entries of Prometheus' own `scrape_configs`.
prometheus_extra_jobs: []

# Alerts
# ------
# Groups of rules, as Prometheus has them, that the services of the site bring.
prometheus_rules: "{{ lookup('holdfast.platform.alert_rules') }}"

# Groups of your own. Mark their templates as `!unsafe`: they are Prometheus', not Ansible's.
prometheus_extra_rules: []

# Rule files or PrometheusRule objects, as paths or glob patterns relative to the inventory. Their templates are left alone.
prometheus_rule_files: []

# URL of your copy of docs/operations/alerts.md, which the alerts link to. Empty removes the links.
prometheus_runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md

# Alertmanagers beside those of the site, as entries of Prometheus' own `alertmanagers`.
prometheus_extra_alertmanagers: []
