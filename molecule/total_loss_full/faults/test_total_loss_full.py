# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The runbook for the loss of a site, with every stateful service of the site `full`."""

from __future__ import annotations

import re
import time

from tests import disasters
from tests.chaos import services
from tests.chaos.ledger import Ledger, writing
from tests.lab.running import RunningLab, running
from tests.operating import Holdfast, assert_no_lost_writes

WRITTEN = ["consul", "elasticsearch", "postgresql", "redis"]


def write(lab: RunningLab, name: str, run: str) -> set[int]:
    """Write to a service for a moment, and return what it acknowledged."""
    service = services.load(name, lab)
    with writing(Ledger(lab, "app-c1", 10), service.client, service.prepare("app-c1", run), name) as entries:
        time.sleep(5)
    return {entry.number for entry in entries if entry.outcome == "acknowledged"}


def test_one_command_rebuilds_every_service() -> None:
    lab, run = running(), f"{time.time_ns():x}"
    written = {name: write(lab, name, run) for name in [*WRITTEN, "rabbitmq"]}
    assert all(written.values())
    Holdfast(lab)("backup")
    lab = disasters.wipe(lab)

    plan, summary = disasters.confirm(lab, disasters.documented("site-restore", "restore --all"))

    print(plan[plan.index("Site:") :], summary[summary.rindex("SERVICE") :], sep="\n")
    for name in ("consul", "etcd", "postgresql", "rabbitmq", "redis"):
        assert re.search(rf"{name} +\S+Z +\d+[sm] +offsite +\w+", plan), plan
    for name in WRITTEN:
        stored = services.load(name, lab).present(run)
        assert stored
        assert {member: written[name] - set(found) for member, found in stored.items()} == {m: set() for m in stored}
    # The inventory does not declare this queue. Its messages have no backup.
    assert services.load("rabbitmq", lab).api("data-a1", f"/queues/app/chaos.{run}?columns=name")
    with assert_no_lost_writes(lab, [*WRITTEN, "rabbitmq"]):  # with the current passwords
        Holdfast(lab).await_healthy()
