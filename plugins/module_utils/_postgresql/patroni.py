# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Patroni's dynamic configuration: validate the desired one, plan one PATCH, and detect required restarts.

This module does no I/O. Sources: Patroni manual, pages "Patroni configuration" and "Dynamic Configuration Settings";
Patroni 4.0 `patroni/utils.py` (`patch_config`), `patroni/config.py` (what is silently ignored or adjusted),
`patroni/postgresql/config.py` (`CMDLINE_OPTIONS`); PostgreSQL manual, section "Hot Standby / Administrator's Overview".
"""

from __future__ import annotations

import difflib
import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from . import guc

Config = dict[str, Any]
Path = tuple[str, ...]

#: Externally managed keys of the dynamic configuration. They are preserved unless declared with a value or as null.
#: `pause` belongs to `patronictl pause`; removing `standby_cluster` promotes the whole cluster. `holdfast` says which
#: site of a standby pair is active.
EXTERNAL_KEYS = ("holdfast", "pause", "slots", "standby_cluster")

#: The keys that Patroni 4 reads from the dynamic configuration. It silently ignores all others.
KNOWN = (
    *EXTERNAL_KEYS,
    "check_timeline",
    "failsafe_mode",
    "ignore_slots",
    "loop_wait",
    "max_timelines_history",
    "maximum_lag_on_failover",
    "maximum_lag_on_syncnode",
    "member_slots_ttl",
    "postgresql",
    "primary_start_timeout",
    "primary_stop_timeout",
    "retry_timeout",
    "synchronous_mode",
    "synchronous_mode_strict",
    "synchronous_node_count",
    "ttl",
)

#: Patroni reads these only from each member's local configuration file and ignores them here.
_LOCAL = ("config_dir", "connect_address", "data_dir", "listen", "pgpass", "proxy_address")
_LOCAL_PARAMETERS = ("cluster_name", "hot_standby", "listen_addresses", "port")

#: Minimum values; Patroni silently replaces lower ones. Unpatched Patroni raises a lower ttl to 20, but with the
#: launcher of the postgresql role it accepts 10.
_MINIMUM = {"loop_wait": 1, "retry_timeout": 3, "ttl": 10}
_MINIMUM_PARAMETERS = {
    "max_connections": 25,
    "max_locks_per_transaction": 32,
    "max_prepared_transactions": 0,
    "max_replication_slots": 4,
    "max_wal_senders": 3,
    "max_worker_processes": 2,
}
#: Patroni's defaults for the parameters that it enforces on every member.
_DEFAULTS: dict[str, object] = {
    "max_connections": 100,
    "max_locks_per_transaction": 64,
    "max_prepared_transactions": 0,
    "max_replication_slots": 10,
    "max_wal_senders": 10,
    "max_worker_processes": 8,
    "track_commit_timestamp": False,
    "wal_level": "replica",
    "wal_log_hints": True,
}
#: The only values that Patroni accepts. It replaces any other with its default.
_ACCEPTED_VALUES = {"wal_level": ("replica", "logical", "hot_standby"), "wal_log_hints": ("on", "true", "yes", "1")}
#: Any of these parameters overrides the entire `recovery_conf` section (`_adjust_recovery_parameters`).
_RECOVERY = re.compile(
    r"(recovery_|restore_command|archive_cleanup_command|primary_(conninfo|slot_name)|promote_trigger)", re.IGNORECASE
)
_TIMING = (("loop_wait", 10), ("retry_timeout", 10), ("ttl", 30))

#: A standby cannot start with lower values than its primary: raise standbys first, and lower the primary first.
ORDERED = frozenset(
    (
        "max_connections",
        "max_locks_per_transaction",
        "max_prepared_transactions",
        "max_wal_senders",
        "max_worker_processes",
    )
)
#: Other parameters that require a restart (`pg_settings.context = 'postmaster'`, PostgreSQL 13 to 18).
POSTMASTER = ORDERED | frozenset(
    """
    archive_mode autovacuum_freeze_max_age autovacuum_max_workers autovacuum_multixact_freeze_max_age
    autovacuum_worker_slots bonjour bonjour_name commit_timestamp_buffers data_sync_retry debug_io_direct
    dynamic_shared_memory_type event_source external_pid_file hba_file huge_page_size huge_pages ident_file
    ignore_invalid_pages io_max_combine_limit io_max_concurrency io_method jit_provider logging_collector
    max_active_replication_origins max_files_per_process max_logical_replication_workers max_notify_queue_pages
    max_pred_locks_per_transaction max_replication_slots min_dynamic_shared_memory multixact_member_buffers
    multixact_offset_buffers notify_buffers old_snapshot_threshold pg_stat_statements.max
    pg_stat_statements.track_planning_max reserved_connections serializable_buffers shared_buffers shared_memory_type
    shared_preload_libraries subtransaction_buffers superuser_reserved_connections trace_connection_negotiation
    track_activity_query_size track_commit_timestamp transaction_buffers unix_socket_directories unix_socket_group
    unix_socket_permissions wal_buffers wal_decode_buffer_size wal_level wal_log_hints
    """.split()  # noqa: SIM905 - a list of words reads better
)

_SECRET_KEY = re.compile(r"(^|_)(password|passwd|passphrase|secret|token|authentication)$", re.IGNORECASE)
_SECRET_VALUE = re.compile(r"(?i)(password\s*=\s*(?!\s)|://[^/\s:@]*:[^/\s@]+@)")
MASK = "(secret, not shown)"


class ConfigError(ValueError):
    """The desired configuration is invalid. The message names each key, the cause and the fix."""


@dataclass(frozen=True)
class Change:
    """A changed value. `before` or `after` is None if the key is missing on that side."""

    path: Path
    before: Any
    after: Any


@dataclass(frozen=True)
class Plan:
    """The body of one PATCH request and the resulting configuration."""

    patch: Config
    after: Config
    changes: tuple[Change, ...]


@dataclass(frozen=True)
class Restart:
    """The changed parameters that require a restart, grouped by their effect on the restart order.

    order: `none`; `any`; `standbys_first` (a limit is raised); `primary_first` (a limit is lowered);
    `mixed` (both: standbys, then the primary, then standbys again).
    """

    raised: tuple[str, ...] = ()
    lowered: tuple[str, ...] = ()
    other: tuple[str, ...] = ()

    @property
    def order(self) -> str:
        """The restart order."""
        if self.raised:
            return "mixed" if self.lowered else "standbys_first"
        if self.lowered:
            return "primary_first"
        return "any" if self.other else "none"

    def __bool__(self) -> bool:
        """Return whether any parameter requires a restart."""
        return self.order != "none"


def _walk(value: Any, path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield every nested key path and value, including containers."""
    if isinstance(value, (Mapping, list, tuple)):
        for key, item in value.items() if isinstance(value, Mapping) else enumerate(value):
            yield (*path, str(key)), item
            yield from _walk(item, (*path, str(key)))


def _contains_secret(value: Any) -> bool:
    return isinstance(value, str) and bool(_SECRET_VALUE.search(value))


def _as_integer(value: object) -> int | None:
    """Return the value as an integer, or None if it is not one."""
    kind, amount = guc.canonical(value)
    return int(amount) if kind == "number" and not isinstance(amount, str) and amount == int(amount) else None


def _key_problems(desired: Mapping[str, Any]) -> Iterator[str]:
    """Yield problems with unknown keys and wrong types."""
    for key in desired:
        if key not in KNOWN:
            suggestions = difflib.get_close_matches(str(key), KNOWN, n=1)
            hint = (
                f"did you mean {suggestions[0]}?"
                if suggestions
                else "it may belong in each member's local Patroni configuration"
            )
            yield f"{key}: not a key of the dynamic configuration, Patroni would ignore it; {hint}"
    if "slots" in desired and desired["slots"] is None:
        yield "slots: null would drop all permanent slots; remove a single slot with slots: {<name>: null}"
    for key in ("postgresql", "slots", "standby_cluster"):
        if not isinstance(desired.get(key) or {}, Mapping):
            yield f"{key}: must be a mapping"


def _postgresql_problems(postgresql: Mapping[str, Any], parameters: Mapping[str, Any]) -> Iterator[str]:
    """Yield problems with settings that Patroni ignores in the dynamic configuration."""
    if not isinstance(postgresql.get("parameters") or {}, Mapping):
        yield "postgresql.parameters: must be a mapping"
    for key in _LOCAL:
        if key in postgresql:
            yield f"postgresql.{key}: Patroni reads it only from each member's local configuration; declare it there"
    for key, value in parameters.items():
        if key in _LOCAL_PARAMETERS:
            yield f"postgresql.parameters.{key}: Patroni sets it itself and ignores it here; remove it"
        if isinstance(value, (Mapping, list)):
            yield f"postgresql.parameters.{key}: must be a single value"
        accepted = _ACCEPTED_VALUES.get(key.lower())
        if accepted and value is not None and guc.render(value).lower() not in accepted:
            known = " or ".join(accepted[:2])
            yield f"postgresql.parameters.{key}: Patroni would substitute its own value; it accepts {known}"
        if postgresql.get("recovery_conf") and _RECOVERY.match(key):
            yield (
                f"postgresql.parameters.{key}: it would make Patroni ignore all of postgresql.recovery_conf; "
                "declare it there"
            )


def _limit_problems(values: Mapping[str, Any], minimums: Mapping[str, int], where: str) -> Iterator[str]:
    """Yield problems with values that Patroni would replace with its own."""
    for key, limit in minimums.items():
        value = values.get(key)
        integer = _as_integer(value)
        if value is not None and (integer is None or integer < limit):
            yield (
                f"{where}{key}: {value!r} is rejected by Patroni, which would substitute its own value; "
                f"use an integer of at least {limit}"
            )


def _timing_problems(desired: Mapping[str, Any]) -> Iterator[str]:
    """Yield a problem if loop_wait, retry_timeout and ttl are inconsistent."""
    loop, retry, ttl = (_as_integer(default if desired.get(key) is None else desired[key]) for key, default in _TIMING)
    if loop is not None and retry is not None and ttl is not None and loop + 2 * retry > ttl:
        yield (
            f"ttl: loop_wait + 2 * retry_timeout is {loop + 2 * retry}, which exceeds ttl ({ttl}); "
            "Patroni would shorten them automatically. Raise ttl or lower the other two"
        )


def _mapping(value: Any) -> Mapping[str, Any]:
    return value if isinstance(value, Mapping) else {}


def _problems(desired: Mapping[str, Any]) -> Iterator[str]:
    """Yield a problem for everything that Patroni would silently drop, replace or expose."""
    postgresql = _mapping(desired.get("postgresql"))
    parameters = _mapping(postgresql.get("parameters"))
    yield from _key_problems(desired)
    yield from _postgresql_problems(postgresql, parameters)
    for path, value in _walk(desired):
        if _SECRET_KEY.search(path[-1]) or _contains_secret(value):
            yield (
                f"{'.'.join(path)}: looks like a secret; the dynamic configuration is readable by every client of the "
                "DCS and of the REST API. Put it in each member's local Patroni configuration"
            )
    yield from _limit_problems(desired, _MINIMUM, "")
    yield from _limit_problems(parameters, _MINIMUM_PARAMETERS, "postgresql.parameters.")
    yield from _timing_problems(desired)


def check(desired: Mapping[str, Any]) -> None:
    """Reject a desired configuration that Patroni would silently drop or adjust, or that contains a secret.

    Raises ConfigError with one line for each problem.
    """
    problems = list(_problems(desired))
    if problems:
        raise ConfigError("; ".join(problems))


def _strip(value: Any) -> Any:
    """Return the value without its null keys, because null means absent."""
    if isinstance(value, Mapping):
        return {str(key): _strip(item) for key, item in value.items() if item is not None}
    return value


def _same(one: Any, other: Any) -> bool:
    if isinstance(one, (Mapping, list, tuple)) or isinstance(other, (Mapping, list, tuple)):
        return json.dumps(one, sort_keys=True) == json.dumps(other, sort_keys=True)
    return guc.same(one, other)


def _is_preserved(path: Path, declared: bool) -> bool:
    """Return whether an undeclared key is preserved because it is managed externally."""
    return not declared and (path in [(key,) for key in EXTERNAL_KEYS] or (len(path) == 2 and path[0] == "slots"))


def _reconcile(current: Mapping[str, Any], desired: Mapping[str, Any], path: Path, changes: list[Change]) -> Plan:
    patch: Config = {}
    after: Config = {}
    for key in sorted({*current, *desired}):
        key_path = (*path, key)
        desired_value, current_value = desired.get(key), current.get(key)
        if desired_value is None:
            if key in current and _is_preserved(key_path, key in desired):
                after[key] = current_value
            elif key in current:
                patch[key] = None
                changes.append(Change(key_path, current_value, None))
        elif isinstance(desired_value, Mapping) and isinstance(current_value, Mapping):
            nested = _reconcile(current_value, desired_value, key_path, changes)
            after[key] = nested.after
            if nested.patch:
                patch[key] = nested.patch
        elif key in current and _same(current_value, desired_value):
            after[key] = current_value
        elif isinstance(desired_value, Mapping) and key not in current:
            nested = _reconcile({}, desired_value, key_path, changes)
            if nested.after:
                patch[key] = after[key] = nested.after
        else:
            patch[key] = after[key] = _strip(desired_value)
            changes.append(Change(key_path, current_value, after[key]))
    return Plan(patch, after, tuple(changes))


def plan(current: Mapping[str, Any], desired: Mapping[str, Any]) -> Plan:
    """Plan the PATCH that turns the current dynamic configuration into the desired one.

    The declaration is authoritative: undeclared keys are removed. The exceptions are EXTERNAL_KEYS and individual
    slots, which are preserved if undeclared and removed if declared as null.
    """
    return _reconcile(current, desired, (), [])


def restart(changes: Iterable[Change]) -> Restart:
    """Return the changed parameters that require a PostgreSQL restart, and the restart order."""
    raised: list[str] = []
    lowered: list[str] = []
    other: list[str] = []
    for change in changes:
        if len(change.path) != 3 or change.path[:2] != ("postgresql", "parameters"):
            continue
        name = change.path[2].lower()
        if name not in POSTMASTER:
            continue
        before, after = (_DEFAULTS.get(name) if value is None else value for value in (change.before, change.after))
        if before is not None and after is not None and guc.same(before, after):
            continue
        amounts = guc.number(before), guc.number(after)
        if name not in ORDERED or amounts[0] is None or amounts[1] is None:
            other.append(name)
        else:
            (raised if amounts[1] > amounts[0] else lowered).append(name)
    return Restart(tuple(sorted(raised)), tuple(sorted(lowered)), tuple(sorted(other)))


def pending_restart(cluster: Mapping[str, Any]) -> list[str]:
    """Return the names of the members with a pending restart, from Patroni's response to GET /cluster."""
    return sorted(member["name"] for member in cluster.get("members", ()) if member.get("pending_restart"))


def mask(value: Any) -> Any:
    """Return the configuration for display, with anything that looks like a secret masked."""
    if isinstance(value, Mapping):
        return {str(key): MASK if _SECRET_KEY.search(str(key)) else mask(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [mask(item) for item in value]
    return MASK if _contains_secret(value) else value


def to_yaml(value: Mapping[str, Any], indent: str = "") -> str:
    """Render a configuration as YAML with sorted keys, for a diff; an empty one renders as an empty string.

    The standard library has no YAML support, so scalars are written as JSON, which is valid YAML.
    """
    lines = []
    for key in sorted(value):
        item = value[key]
        if isinstance(item, Mapping) and item:
            lines.append(f"{indent}{key}:\n{to_yaml(item, indent + '  ')}")
        elif isinstance(item, (list, tuple)) and item:
            rows = "".join(f"{indent}  - {json.dumps(row, sort_keys=True)}\n" for row in item)
            lines.append(f"{indent}{key}:\n{rows}")
        else:
            lines.append(f"{indent}{key}: {json.dumps(item, ensure_ascii=False)}\n")
    return "".join(lines)
