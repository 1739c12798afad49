# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures of the log tests."""

from __future__ import annotations

import pytest

from molecule.nginx.conftest import edge  # noqa: F401 - fixture: a client of the proxy
from tests.integration.conftest import RunningLab
from tests.logs import Logs


@pytest.fixture(scope="session")
def logs(lab: RunningLab) -> Logs:
    """The site's logs."""
    return Logs(lab)
