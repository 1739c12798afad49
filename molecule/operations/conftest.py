# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixture that runs the `holdfast` command against the lab."""

from __future__ import annotations

import pytest

from tests.lab.running import RunningLab
from tests.operating import Holdfast


@pytest.fixture
def holdfast(lab: RunningLab) -> Holdfast:
    """Wait for a healthy site before each test."""
    command = Holdfast(lab)
    command.await_healthy()
    return command
