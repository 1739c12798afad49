# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every type of declared object converges throughout its lifecycle, and so do imported keys."""

from __future__ import annotations

import json
from pathlib import Path

from molecule.consul import lifecycle
from molecule.consul.conftest import Consul
from tests.runs import assert_succeeded


def test_every_type_converges_at_every_stage(consul: Consul, tmp_path: Path) -> None:
    export, declared = tmp_path / "export.json", tmp_path / "declared.json"
    consul.cli("kv put till/by-hand 1")
    for command in (
        "'imported/{{ name }}' '{{ a }}'",
        "imported/ ''",
        "-base64 imported/binary /wD+",
        "-flags 42 imported/flagged 1",
    ):
        consul.cli(f"kv put {command}")
    original = {item["Key"]: item["Value"] for item in consul.api("kv/imported/?recurse")}
    # An export from a Holdfast site also contains its bookkeeping keys.
    export.write_text(
        json.dumps([*json.loads(consul.cli("kv export imported/")), *json.loads(consul.cli("kv export holdfast/"))])
    )
    consul.cli("kv delete -recurse imported/")
    try:
        for stage in lifecycle.STAGES:
            files = [] if stage == "deleted" else [str(export)]
            declared.write_text(json.dumps({**lifecycle.variables(stage), "consul_kv_files": files}))
            result = consul.play("site", "--diff", "-e", f"@{declared}")
            assert "no longer declared" not in assert_succeeded(result) + result.stderr, stage
            assert lifecycle.differences(consul.api, stage) == [], stage
            imported = {item["Key"]: item["Value"] for item in consul.api("kv/imported/?recurse")}
            assert imported == (original if files else {"imported/flagged": "MQ=="}), stage
        assert consul.api("kv/imported/flagged")[0]["Flags"] == 42
        assert consul.cli("kv get till/by-hand") == "1"
    finally:
        assert_succeeded(consul.play("site"))
