# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Error reporting of the modules that operate on a PostgreSQL server."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import UnreachableError
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import driver


class Module:
    def fail_json(self, msg: str) -> None:
        raise SystemExit(msg)


@pytest.mark.parametrize(
    ("error", "message"),
    [
        (Failed("no space"), "postgresql: no space"),
        (UnreachableError("no route"), "postgresql: Patroni: no route"),
        (driver.Error("server closed\n"), "postgresql: the database session failed: server closed"),
    ],
)
def test_error_fails_the_module_with_a_prefixed_message(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, error: Exception, message: str
) -> None:
    monkeypatch.chdir(tmp_path)
    module: Any = Module()
    with pytest.raises(SystemExit) as raised, driver.report_errors(module):
        assert Path.cwd() == Path("/")
        raise error
    assert str(raised.value) == message
