# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the fast tier fast: a unit test that starts Ansible has to be marked `ansible`."""

from __future__ import annotations

import os
import sys
from pathlib import Path

import pytest

#: The current test, including while its fixtures are set up, unless it is marked `ansible`.
unmarked = []


def refuse_ansible(event, arguments):
    if event == "subprocess.Popen" and unmarked:
        argv = [os.fsdecode(word) for word in arguments[1]]
        if Path(argv[0]).name.startswith("ansible") or argv[1:3] == ["-m", "ansible"]:
            pytest.fail(f"{unmarked[0].name} starts Ansible: mark it with pytest.mark.ansible", pytrace=False)


sys.addaudithook(refuse_ansible)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    unmarked[:] = [] if item.get_closest_marker("ansible") else [item]


@pytest.hookimpl(trylast=True)
def pytest_runtest_teardown():
    unmarked.clear()
