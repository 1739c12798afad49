# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Site metrics that only the controller knows: secret age, rotations in progress and backup restore tests.

All values are Unix timestamps, so the output only changes when an event occurs.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs.evidence import Record
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.rotation import next_rotation

HELP = {
    "holdfast_secret_created_seconds": "When the value of a secret was made.",
    "holdfast_secret_due_seconds": "When the lifetime of a secret is over.",
    "holdfast_rotation_begun_seconds": "When a rotation began that has not ended.",
    "holdfast_copy_proven_seconds": "When a copy was last restored; before the first time, since when there are some.",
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
        samples[name].append(f'{name}{{{label}="{key}"}} {timestamp.timestamp():.0f}')
    return "".join(
        f"# HELP {name} {HELP[name]}\n# TYPE {name} gauge\n" + "\n".join([*lines, ""])
        for name, lines in samples.items()
        if lines
    )


def _secret_samples(secrets: Mapping[str, Secret]) -> Iterator[tuple[str, str, str, datetime]]:
    for path, secret in sorted(secrets.items()):
        if secret.created:
            yield "holdfast_secret_created_seconds", "secret", path, datetime.fromisoformat(secret.created)
        if due := next_rotation(secret):
            yield "holdfast_secret_due_seconds", "secret", path, due
        if secret.journal:
            yield "holdfast_rotation_begun_seconds", "secret", path, datetime.fromisoformat(secret.journal.began)


def _restore_test_samples(
    secrets: Mapping[str, Secret], records: Iterable[Record], drilled: set[str]
) -> Iterator[tuple[str, str, str, datetime]]:
    last_tested = {
        service: secrets[f"{service}/backup"].created for service in drilled if f"{service}/backup" in secrets
    }
    for record in records:
        restored = record["operation"] in ("drill", "restore") and record.get("outcome") == "succeeded"
        if restored and record.get("service") in last_tested:
            last_tested[record["service"]] = record["time"]
    for service, timestamp in sorted(last_tested.items()):
        yield "holdfast_copy_proven_seconds", "service", service, datetime.fromisoformat(timestamp)
