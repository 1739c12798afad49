# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard, status, login check and backup listing of a ledger, in which a majority of members elects a leader."""

from __future__ import annotations

from dataclasses import dataclass
from http import HTTPStatus
from pathlib import Path
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils import service


def request(url: str, path: str, access: service.Options, **options: Any) -> Any:
    client = service.Client([url], ca_path=access["ca"], username=access["user"], password=access["password"])
    try:
        return client.request(url, path, **options)
    except (service.FailedError, service.UnreachableError) as error:
        rejected = getattr(error, "status", 0) == HTTPStatus.UNAUTHORIZED
        raise (service.Refused if rejected else service.Failed)(str(error)) from error


@dataclass
class State:
    """The response of each member that responds, and the error of each other member."""

    members: dict[str, Any]
    errors: dict[str, str]

    def down(self, name: str) -> bool:
        return name in self.errors

    def is_leader(self, name: str) -> bool:
        return name in self.members and self.members[name]["leader"]

    def missing(self, name: str, _before: State | None) -> list[str]:
        if self.down(name):
            return [f"{name} is down: {self.errors[name]}"]
        return [f"{name} is {lag} entries behind"] if (lag := self.members[name]["lag"]) else []

    def reasons(self, name: str) -> list[str]:
        others = sorted({*self.members, *self.errors} - {name})
        return [reason for other in others for reason in self.missing(other, None)]

    def successor(self, name: str) -> str:
        return next((other for other in self.members if other != name and not self.missing(other, None)), "")


class Guard:
    units = frozenset({"ledger.service"})
    leaders = False

    def __init__(self, options: service.Options) -> None:
        self.urls, self.access = options["members"], options["access"]

    def load(self) -> State:
        state = State({}, {})
        for name, url in self.urls.items():
            try:
                state.members[name] = request(url, "", self.access)
            except service.Refused:
                raise  # a wrong password must not look like a member that is down
            except service.Failed as error:
                state.errors[name] = str(error)
        return state

    def switch_over(self, name: str, successor: str) -> None:
        request(self.urls[name], "/leader", self.access, method="PUT", body=successor)


def status(guard: service.Options, _service: str) -> service.Report:
    leader = request(guard["members"][guard["name"]], "", guard["access"])["leader"]
    return service.Report(role="leader" if leader else "follower", leader=leader)


def log_in(login: service.Login, host: str, user: str, password: str) -> None:
    request(login.url(host), "/state", {"ca": login.ca, "user": user, "password": password})


def backups(_service: str) -> list[service.Repository]:
    files = Path("/var/backups/ledger").glob("*.tar")
    return [service.Repository("local", backups=[service.Backup(file.stem, file.stat().st_mtime) for file in files])]


if __name__ == "__main__":
    service.main(
        service.Hooks(
            guards={"ledger": Guard},
            statuses={"ledger": status},
            logins={"ledger": log_in},
            listings={"ledger": backups},
        )
    )
