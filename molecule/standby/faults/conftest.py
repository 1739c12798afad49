# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The two sites of the lab, and a DNS server for their public name."""

from __future__ import annotations

import json
from dataclasses import replace

import pytest

from tests.lab.running import running
from tests.standby import NameServer, Site


@pytest.fixture(scope="module")
def north() -> Site:
    return Site(running(), "app-c1")


@pytest.fixture(scope="module")
def south() -> Site:
    return Site(replace(running(), site="south"), "app-f1")


@pytest.fixture(scope="module")
def bind(south: Site) -> NameServer:
    return NameServer.start(south.lab, south.client)


@pytest.fixture
def failover_options(bind: NameServer, tmp_path):
    """Return the options that give a site its `site_failover_dns`, and a hook that logs its arguments."""
    hook = tmp_path / "hook"
    hook.write_text(f'#!/bin/sh\necho "$@" >> {tmp_path}/hook.log\n')
    hook.chmod(0o755)

    def options(site: Site, **changes: str) -> list[str]:
        settings = bind.settings({"shop": site.lab.address(site.client)}) | changes
        (tmp_path / "vars.json").write_text(
            json.dumps({"site_failover_dns": settings, "site_failover_hook": str(hook)})
        )
        return ["-e", f"@{tmp_path}/vars.json"]

    return options
