---
minor_changes:
  - >-
    New alerts for a PostgreSQL cluster without a leader, Redis without a primary, Elasticsearch without a master, a queue without quorum, no or two
    holders of a virtual IP, stalled log delivery, Loki, host resources, failed units, and failures of the monitoring itself.
  - >-
    New variables ``prometheus_rule_files``, ``prometheus_runbook_url``, ``alertmanager_time_intervals``, ``alertmanager_template_files``,
    ``alertmanager_templates``, ``grafana_dashboard_files`` and ``grafana_dashboard_folder``.
  - Prometheus, Alertmanager and Grafana restart one member at a time, and only while the others are ready.
  - grafana - ``grafana_logs`` adds data sources for the site's logs and traces. Its certificate is reissued once, with a rolling restart.
  - dashboards - the charts of a young site start at its oldest data.
bugfixes:
  - Alerts about outages also fire when their metric disappears.
  - PublishersBlocked fires for RabbitMQ's disk alarm, MemberDown fires for nginx, and CopyOld works on sites without a ``backup_store`` host.
  - prometheus - the role runs after all other services, so a first run raises no alerts about services that are not installed yet.
  - prometheus - a retention size below 256MB and a duration without a unit are refused. ``80`` used to mean 80 bytes.
  - A service's ``meta/alerts.yml`` may be empty, hold PrometheusRule objects, or be called ``alerts.yaml``.
  - alertmanager - undefined receivers, time intervals and templates are reported by name.
  - grafana - values with ``#`` or ``;`` are quoted in ``grafana.ini``, lists are joined, and line breaks are refused.
  - node_exporter - file systems under ``/mnt`` are monitored.
  - silence - takes comma-separated values, and reports hosts, zones and services that the site does not have.
  - The alert CopyOld and ``verify`` follow ``<service>_backup_calendar`` and ``postgresql_backup_every``. A daily schedule used to page every day.
