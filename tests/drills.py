# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run restore drills in a lab, against intact, corrupt and incomplete restic backups."""

from __future__ import annotations

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from tests import audit_log
from tests.lab.running import RunningLab
from tests.operating import Holdfast

MEMBERS, STORES = ("data-a1", "data-b1", "data-c1"), ("backup-a1", "backup-b1")


@dataclass(frozen=True)
class Drills:
    """The drills of one service. unit: its live server."""

    lab: RunningLab
    service: str
    unit: str

    def passes(self) -> dict[str, Any]:
        """Assert that a drill passes, and return its metrics from the audit log."""
        record = self._run(0)
        assert record["outcome"] == "succeeded"
        assert 0 < record["figures"]["recover_seconds"] < record["seconds"]
        assert record["figures"]["rpo_seconds"] > 0
        return dict(record["figures"])

    def fails(self) -> str:
        """Assert that a drill fails, and return the cause from the audit log."""
        record = self._run(2)
        assert record["outcome"] == "failed"
        return str(record["reason"])

    def _run(self, code: int) -> dict[str, Any]:
        started = self._start_times()
        Holdfast(self.lab)("drill", self.service, code=code)
        assert self._start_times() == started
        assert self.leftovers() == ""
        return [record for record in audit_log.records(self.lab, "drill") if record["service"] == self.service][-1]

    def _start_times(self) -> list[str]:
        query = f"systemctl is-active {self.unit} && systemctl show -P ExecMainStartTimestampMonotonic {self.unit}"
        return [self.lab.run(host, query) for host in MEMBERS]

    def leftovers(self) -> str:
        """List the units and files of a drill on the members."""
        units = f"systemctl list-units --all --no-legend 'holdfast-drill-{self.service}*'"
        files = f"find /var/lib/holdfast/backup/{self.service} -name drill"
        return "".join(self.lab.run(host, f"{units}; {files}", check=False) for host in MEMBERS)

    def back_up(self) -> None:
        """Take a backup as the timer does."""
        unit = f"holdfast-backup-{self.service}.service"
        start = f"systemctl reset-failed {unit}; systemctl start {unit}"  # resets the unit's start limit
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda host: self.lab.run(host, start, timeout=300), MEMBERS))

    @contextmanager
    def corrupt_repositories(self) -> Iterator[None]:
        """Overwrite the start of every pack file in the service's repositories, as a failing disk would."""
        packs = f"find /srv/holdfast/backup/backup-{self.service} -type f -regex '.*/data/[0-9a-f][0-9a-f]/[0-9a-f]+'"
        damage = "dd if=/dev/urandom of=$file bs=64 count=1 conv=notrunc status=none"
        for store in STORES:
            assert self.lab.run(store, f"{packs} | tee /var/tmp/packs"), f"{store} has no pack files"
            self.lab.run(store, "tar -cPf /var/tmp/packs.tar -T /var/tmp/packs")
            self.lab.run(store, f"for file in $(cat /var/tmp/packs); do {damage}; done")
        try:
            yield
        finally:
            for store in STORES:
                self.lab.run(store, "tar -xPf /var/tmp/packs.tar && rm /var/tmp/packs /var/tmp/packs.tar")

    @contextmanager
    def faulty_backup(self, *, then: str = "true", **statistics: int) -> Iterator[None]:
        """Make the latest backup one whose checksums are valid, but whose content is wrong.

        then: a shell command that changes the produced files. statistics: replace those in the manifest.
        """
        path = f"/etc/holdfast/backup/{self.service}/settings.json"
        merge = f"import json, sys; print(json.dumps(json.load(sys.stdin) | {statistics}))"
        script = f'out=$("$@") || exit; cd "${{@: -1}}" && {then} && python3 -c "{merge}" <<< "$out"'
        originals = {host: self.lab.run(host, f"cat {path}") for host in MEMBERS}
        try:
            for host, text in originals.items():
                settings = json.loads(text)
                settings["produce"] = ["bash", "-c", script, "-", *settings["produce"]]
                self.lab.run(host, f"cat > {path}", json.dumps(settings))
            self.back_up()
        finally:
            for host, text in originals.items():
                self.lab.run(host, f"cat > {path}", text)
        try:
            yield
        finally:
            self.back_up()
