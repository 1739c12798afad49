# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report the guard's refusals to stop this host's members to the operator, and count them for Prometheus."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .._host import durable
from .guard import Adapter, Refused, predict_refusal
from .lock import Lock

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

#: Read by the host's node exporter.
FILE = Path("/var/lib/holdfast/guard/metrics/refusals.prom")
NAME = "holdfast_guard_refusals_total"


def count(service: str, more: int = 1, file: Path = FILE) -> None:
    """Increment a service's counter. Adding 0 initializes it, so that Prometheus detects the first refusal.

    Write errors, such as a full disk, are ignored.
    """
    with suppress(OSError):
        text = file.read_text(encoding="utf-8") if file.exists() else ""
        known = {name: int(number) for name, number in re.findall(r'\{service="(\w+)"\} (\d+)$', text, re.MULTILINE)}
        if service in known and not more:
            return
        known[service] = known.get(service, 0) + more
        lines = [f"# HELP {NAME} Number of times that the guard refused to stop a member.", f"# TYPE {NAME} counter"]
        lines += [f'{NAME}{{service="{name}"}} {number}' for name, number in sorted(known.items())]
        file.parent.mkdir(parents=True, exist_ok=True)
        durable.write(file, "\n".join(lines) + "\n", 0o644)


def fail(module: AnsibleModule, service: str, refusal: Refused, about: str = "", advice: str = "") -> None:
    """Count the refusal and fail the module. about: the message prefix, by default the service."""
    count(service)
    module.fail_json(msg=f"{about or service}: {refusal}\n{advice}".rstrip(), reasons=refusal.reasons)


def predict(module: AnsibleModule, options: Mapping[str, Any], adapter: Adapter, lock: Lock) -> list[str]:
    """Warn in check mode if the guard of this `guard` option would refuse to stop its member. Return the reasons."""
    reasons = predict_refusal(adapter, lock, options["name"])
    if reasons:
        module.warn(f"a run would be refused: {options['kind']}: {Refused(options['name'], reasons)}")
    return reasons
