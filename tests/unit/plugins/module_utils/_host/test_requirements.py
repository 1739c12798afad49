# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host requirements: all unmet requirements are reported at once."""

from __future__ import annotations

import dataclasses

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host import requirements

WANTED = requirements.Requirements(
    kernel="5.13",
    memory=1700,
    swap=False,
    controllers=["cpu", "memory"],
    modules={"br_netfilter": "/proc/sys/net/bridge"},
    ports=[6443, 10250],
    files=65535,
    maps=262144,
)
GOOD = requirements.Host(
    kernel="6.12.3-amd64",
    memory=2000,
    swap=[],
    controllers=frozenset({"cpu", "memory", "pids"}),
    lost=[],
    listening=frozenset({22}),
)


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, []),
        ({"kernel": "5.13.0"}, []),
        ({"kernel": "5.4.0-200-generic"}, ["the kernel is 5.4.0-200-generic; 5.13 or newer is required"]),
        ({"memory": 1024}, ["the host has 1024 MiB of memory; 1700 MiB is required"]),
        ({"swap": ["/dev/sda2"]}, ["swap is enabled (/dev/sda2); disable it"]),
        ({"controllers": frozenset({"cpu"})}, ["missing cgroup controllers: memory"]),
        ({"lost": ["br_netfilter"]}, ["kernel module br_netfilter is not loaded and cannot be loaded"]),
        ({"listening": frozenset({22, 6443})}, ["port 6443 is already in use"]),
        ({"files": 20000}, ["the open file limit for a service is 20000; 65535 is required"]),
        ({"maps": 65530}, ["vm.max_map_count is 65530 and cannot be changed from this host; 262144 is required"]),
        ({"memory": 1, "swap": ["/swap"]}, ["the host has 1 MiB", "swap is enabled (/swap)"]),
    ],
)
def test_every_unmet_requirement_is_reported(changes: dict[str, object], expected: list[str]) -> None:
    problems = requirements.find_unmet(WANTED, dataclasses.replace(GOOD, **changes))
    assert len(problems) == len(expected), problems
    assert all(problem.startswith(start) for problem, start in zip(problems, expected, strict=True))


def test_local_machine_meets_the_default_requirements() -> None:
    wanted = requirements.Requirements()
    assert requirements.find_unmet(wanted, requirements.read(wanted)) == []


def test_local_memory_modules_and_cgroup_controllers_are_read() -> None:
    host = requirements.read(requirements.Requirements(modules={"no-such-module": "/nowhere", "proc": "/proc/self"}))
    assert host.memory > 100
    assert host.lost == ["no-such-module"]
    assert "memory" in host.controllers
