# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interface between the harness and a service. Each service has one small class in a module named after it."""

from __future__ import annotations

import importlib
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, ClassVar

from tests.lab.running import RunningLab

if TYPE_CHECKING:
    from tests.chaos.faults import Fault


class Service(ABC):
    """Adapter between the chaos harness and a service in a running lab."""

    name: ClassVar[str]
    client: ClassVar[Path]
    """The client script that writes; see tests/chaos/writer.py."""

    faults: ClassVar[Mapping[str, type[Fault]]]
    """The faults that apply to this service, by name."""

    rate: ClassVar[float] = 80.0
    """Writes per second."""

    def __init__(self, lab: RunningLab) -> None:
        self.lab = lab

    @property
    @abstractmethod
    def members(self) -> Sequence[str]:
        """Hosts that run the service."""

    @property
    @abstractmethod
    def clients(self) -> Sequence[str]:
        """Hosts allowed to connect as clients, in order of preference. One outside the failed zone is used."""

    @abstractmethod
    def prepare(self, host: str, run: str) -> Mapping[str, Any]:
        """Set up a host for writing and create storage for this run's writes. Return the client's settings."""

    @abstractmethod
    def leader(self) -> str:
        """Return the current leader's host. Raises LabError if no member reports one."""

    @abstractmethod
    def sync_problem(self) -> str:
        """Return why the service is not fully in sync, or an empty string if it is."""

    @abstractmethod
    def present(self, run: str) -> Mapping[str, Sequence[int]]:
        """Return the numbers from this run that each member stores."""

    def application(self) -> str:
        """Deploy an application in all zones and return the URL to probe during a fault; empty if there is none."""
        return ""

    def cluster_state(self) -> Mapping[str, Any]:
        """Return extra state to record with a result, such as the current leaders."""
        return {"leader": self.leader()}


def load(name: str, lab: RunningLab) -> Service:
    """Load a service by name. Raises LookupError that lists the valid names."""
    known = sorted(path.stem for path in Path(__file__).parent.glob("[a-z]*.py") if not path.stem.endswith("_client"))
    if name not in known:
        raise LookupError(f"SERVICE={name or '?'} is unknown; known: {', '.join(known)}")
    service: Service = importlib.import_module(f"{__name__}.{name}").SERVICE(lab)
    return service
