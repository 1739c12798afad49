# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Site metrics that only the controller knows: secret age, rotations in progress and backup restore tests.

All values are Unix timestamps, so the output only changes when an event occurs.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime

from .._compat.deprecated_names import METRICS
from .._secrets.model import Secret
from .._secrets.rotation import next_rotation
from .evidence import Record

HELP = {
    "holdfast_secret_created_seconds": "Creation time of a secret's value.",
    "holdfast_secret_due_seconds": "Time at which a secret is due for rotation.",
    "holdfast_rotation_started_timestamp_seconds": "Start time of a rotation in progress.",
    "holdfast_restore_tested_timestamp_seconds": "Time of the last restore or drill; until then, when backups began.",
}


def metrics(secrets: Mapping[str, Secret], records: Iterable[Record], drilled: Iterable[str]) -> str:
    """Return the metrics in the Prometheus text format.

    secrets: by path. records: the audit log. drilled: the services that support restore drills.
    """
    samples: dict[str, list[str]] = {name: [] for name in HELP}
    for name, label, key, timestamp in [
        *_secret_samples(secrets),
        *_restore_test_samples(secrets, records, set(drilled)),
    ]:
        samples[name].append(f'{{{label}="{key}"}} {timestamp.timestamp():.0f}')
    exported = {name: name for name in HELP} | {old: new for old, new in METRICS.items() if new in HELP}
    return "".join(
        f"# HELP {name} {HELP[current]}\n# TYPE {name} gauge\n"
        + "".join(f"{name}{line}\n" for line in samples[current])
        for name, current in exported.items()
        if samples[current]
    )


def _secret_samples(secrets: Mapping[str, Secret]) -> Iterator[tuple[str, str, str, datetime]]:
    for path, secret in sorted(secrets.items()):
        if secret.created:
            yield "holdfast_secret_created_seconds", "secret", path, datetime.fromisoformat(secret.created)
        if due := next_rotation(secret):
            yield "holdfast_secret_due_seconds", "secret", path, due
        if secret.journal:
            yield (
                "holdfast_rotation_started_timestamp_seconds",
                "secret",
                path,
                datetime.fromisoformat(secret.journal.began),
            )


def _restore_test_samples(
    secrets: Mapping[str, Secret], records: Iterable[Record], drilled: set[str]
) -> Iterator[tuple[str, str, str, datetime]]:
    last_tested = {
        service: secrets[f"{service}/backup"].created for service in drilled if f"{service}/backup" in secrets
    }
    for record in records:
        restored = record["operation"] in ("drill", "restore") and record.get("outcome") == "succeeded"
        if restored and record.get("service") in drilled:
            last_tested[record["service"]] = record["time"]
    for service, timestamp in sorted(last_tested.items()):
        yield "holdfast_restore_tested_timestamp_seconds", "service", service, datetime.fromisoformat(timestamp)
