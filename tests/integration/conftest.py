# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures for tests against real hosts: the running lab named by HOLDFAST_LAB (`make lab` starts one)."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from xdist.remote import Producer
from xdist.scheduler import LoadScopeScheduling

from tests.integration.newcomer import newcomer
from tests.lab.machine import LabError
from tests.lab.running import BIN_DIRECTORY, ROOT, RunningLab, running

__all__ = ["BIN_DIRECTORY", "ROOT", "RunningLab", "newcomer"]

OWN_LABS = {
    "test_adopt.py": "adopt",
    "test_assess.py": "lived",
    "test_first_site.py": "first",
    "test_runner.py": "first",
    "test_lab.py": "lab",
    "test_pki.py": "pki",
    "test_tutorial.py": "tutorial",
    "test_ways.py": "first",
}


@contextmanager
def new_lab(name: str, *options: str) -> Iterator[RunningLab]:
    """Create a separate lab for tests that would disturb the shared one. options: variables for `make lab`."""

    def make(target: str, *options: str) -> None:
        subprocess.run(["make", target, f"LAB={name}", *options], cwd=ROOT, check=True)

    make("lab-down")  # clean up after a killed run
    make("lab", *options)
    try:
        yield running(name)
    finally:
        make("lab-down")


class ByLab(LoadScopeScheduling):
    """Scheduler that runs tests with their own lab in parallel with those on the shared lab."""

    def _split_scope(self, nodeid: str) -> str:
        return OWN_LABS.get(nodeid.partition("::")[0].rpartition("/")[2], "shared lab")


def pytest_xdist_make_scheduler(config: pytest.Config, log: Producer) -> ByLab:
    return ByLab(config, log)


@pytest.fixture(scope="session")
def lab() -> RunningLab:
    """The running lab. Fails if it is not up, so that a test cannot pass without its hosts."""
    try:
        return running()
    except LabError as error:
        pytest.fail(str(error))
