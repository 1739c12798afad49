# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Released names that were replaced, each mapped to its successor. All of them keep working.

Renamed plugins are redirected in `meta/runtime.yml`, which also routes every module listed here through the action
`deprecated_arguments`. `docs/upgrading.md` lists the renames for users.

A few old names are read where this table is out of reach: `GIVE_UP` in the Makefile, `HOLDFAST_FIGURES` in the
`progress` callback, `site_give_up` in the `backup_store` role, and `recorded_figures` in `_common`.
"""

from __future__ import annotations

_DATA_LOSS = {"give_up": "confirm_data_loss"}
_BACKUP = {"copy": "backup"}
_TIMEOUT = {"patience": "timeout"}
_BOOTSTRAP = {"founding": "bootstrap"}
_STATISTICS = {"figures": "statistics"}
_FORMED = {"state": {"formed": "bootstrapped"}}
_BACKUP_OPERATIONS = {"made": "backup", "begun": "initial_backup", "vacant": "assert_empty", "verified": "verify"}

#: Options by module. `checks.says` is a suboption.
OPTIONS: dict[str, dict[str, str]] = {
    "assess": {**_DATA_LOSS, **_BOOTSTRAP, "found": "findings"},
    "consul_restore": _BACKUP,
    "elasticsearch_clients": {"since": "hosts_since"},
    "elasticsearch_health": _TIMEOUT,
    "elasticsearch_member": {"founders": "initial_masters"},
    "elasticsearch_snapshot": {**_DATA_LOSS, "state": "operation", "copy": "snapshot"},
    "etcd_restore": _BACKUP,
    "evidence": {"figures": "metrics"},
    "host_health": {"checks.says": "failure_message", "urls.says": "failure_message"},
    "kubernetes_drill": _BACKUP,
    "kubernetes_objects": _DATA_LOSS,
    "kubernetes_restore": _BACKUP,
    "postgresql_adopt": {**_DATA_LOSS, **_BOOTSTRAP},
    "postgresql_backup": _DATA_LOSS,
    "postgresql_backup_health": _TIMEOUT,
    "postgresql_bootstrap_check": _DATA_LOSS,
    "postgresql_health": _TIMEOUT,
    "postgresql_restore": {"looks": "inspections"},
    "postgresql_sessions": {"roles": "users"},
    "rabbitmq_member": _DATA_LOSS,
    "rabbitmq_restore": _BACKUP,
    "rabbitmq_state": _DATA_LOSS,
    "redis_member": {"anew": "reinitialize"},
    "redis_restore": _BACKUP,
    "restic": {**_DATA_LOSS, **_BACKUP, "state": "operation"},
    "secrets": _DATA_LOSS,
}

#: Option values by module and current option name.
VALUES: dict[str, dict[str, dict[str, str]]] = {
    "assess": {"state": {"looked": "inspected", "told": "reported", "ours": "managed"}},
    "consul_member": _FORMED,
    "elasticsearch_snapshot": {"operation": {**_BACKUP_OPERATIONS, "restored": "restore", "listed": "list"}},
    "etcd_member": {"state": {"asked": "inspected", **_FORMED["state"]}},
    "kubernetes_member": {"state": {"founded": "bootstrapped"}},
    "kubernetes_tokens": {"state": {"asked": "requested"}},
    "kubernetes_upgrade": {"state": {"judged": "checked"}},
    "postgresql_restore": {"step": {"look": "inspect"}},
    "rabbitmq_member": _FORMED,
    "redis_shards": _FORMED,
    "restic": {"operation": {**_BACKUP_OPERATIONS, "chosen": "select", "fetched": "restore"}},
    "rotation": {"state": {"begun": "started"}},
    "ssh_host_keys": {"state": {"tried": "tested"}},
}

#: Return values by module. Results have both names.
RESULTS: dict[str, dict[str, str]] = {
    "artifact": {"programs": "binaries"},
    "consul_restore": _STATISTICS,
    "etcd_restore": _STATISTICS,
    "kubernetes_drill": _STATISTICS,
    "kubernetes_restore": _STATISTICS,
    "postgresql_backup": _STATISTICS,
    "postgresql_drill": _STATISTICS,
    "rabbitmq_restore": _STATISTICS,
    "redis_forget": {"told": "reset"},
    "redis_restore": _STATISTICS,
    "restic": _STATISTICS,
}

#: Lookups that became `accounts` or `catalog`, each with the first term that its name stands for.
ACCOUNT_LOOKUPS = {
    "consul_tokens": "consul",
    "elasticsearch_users": "elasticsearch",
    "postgresql_roles": "postgresql",
    "rabbitmq_users": "rabbitmq",
    "redis_users": "redis",
}
CATALOG_LOOKUPS = {
    view: view for view in ("alert_rules", "dashboards", "guarded_packages", "logs", "metrics", "names", "probes")
}

#: Modules that became `drain_connections`, each with its `service`, and their options that never had an effect.
DRAIN_MODULES = {
    "elasticsearch_clients": "elasticsearch",
    "postgresql_sessions": "postgresql",
    "rabbitmq_clients": "rabbitmq",
    "redis_clients": "redis",
}
DRAIN_UNUSED = ("cluster", "nodes", "replicas", "sentinels", "topology", "zones")

#: The variable that preceded `site_confirm_data_loss`.
DATA_LOSS_VARIABLE = "site_give_up"
#: The services of release ff3bdb2. Every later name was free in a release, so a site's own service replaces ours.
RESERVED_SERVICES = frozenset(
    """alertmanager backup_store base blackbox_exporter collector consul consul_agent consul_names credentials
    elasticsearch etcd grafana jaeger keepalived kong kong_database kubernetes kubernetes_content kubernetes_node
    kubernetes_worker logs loki nginx node_exporter postgresql prometheus rabbitmq redis""".split()
)
DESCRIPTOR_KEYS = {"verbs": "operations", "programs": "binaries"}
LOCK_KEYS = {"artifacts.*.build.programs": "binaries", "artifacts.*.images.*.programs": "binaries"}
DASHBOARD_KEYS = {"panels.shows": "description"}

ALERTS = {
    "CertificateEnds": "CertificateExpiringSoon",
    "ClockWrong": "ClockSkew",
    "CopiesMissing": "ElasticsearchClusterYellow",
    "CopyOld": "BackupTooOld",
    "CopyUnproven": "BackupRestoreUntested",
    "DiskFills": "DiskFillingUp",
    "ErrorBudgetBurns": "ErrorBudgetBurnRateHigh",
    "FilesChanged": "ConfigurationDrift",
    "HeapFull": "ElasticsearchHeapUsageHigh",
    "IndexLost": "ElasticsearchClusterRed",
    "KeepsRestarting": "ProcessCrashLooping",
    "KongFails": "KongErrorRateHigh",
    "KongNoServer": "KongNoHealthyTargets",
    "LinesRefused": "LogRecordsRejected",
    "LinesWait": "LogExportBacklog",
    "MessagesOld": "QueueNotConsumed",
    "PodCrashes": "PodCrashLooping",
    "PoolWaits": "PgbouncerClientsWaiting",
    "QueuesGrow": "QueueBacklogGrowing",
    "ReplicaBehind": "PostgresqlReplicationLagHigh",
    "SecretOld": "SecretRotationOverdue",
    "SlotGrows": "PostgresqlSlotRetainingWal",
}

#: Hosts export these metrics under both names.
METRICS = {
    "holdfast_certificate_end_seconds": "holdfast_certificate_expiry_timestamp_seconds",
    "holdfast_copy_proven_seconds": "holdfast_restore_tested_timestamp_seconds",
    "holdfast_rotation_begun_seconds": "holdfast_rotation_started_timestamp_seconds",
}
