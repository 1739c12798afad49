# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Converting the data directory to the one persistence format (RDB or AOF) that the server loads at startup."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._redis import data as rules

BASE, MANIFEST = "appendonlydir/appendonly.aof.1.base.rdb", "appendonlydir/appendonly.aof.manifest"
INCREMENT = "appendonlydir/appendonly.aof.1.incr.aof"
INITIAL_MANIFEST = "file appendonly.aof.1.base.rdb seq 1 type b\n"
AOF_ON, AOF_OFF = {"appendonly": "YES"}, {"appendonly": "no"}


def moved_aside(name: str) -> str:
    """Return the path of a file after it was moved aside."""
    return name.replace("appendonlydir", "appendonlydir.left")


def test_last_value_of_a_setting_wins_across_included_files(tmp_path: Path) -> None:
    (tmp_path / "running").write_text('appendonly yes\nsave ""\nsave 60 1\nmaxmemory 1gb\n')
    (tmp_path / "own").write_text(f"# ours\nMaxMemory 2gb\ninclude {tmp_path}/running\n\ndir /data\nappendonly no\n")
    settings = rules.read_settings(tmp_path / "own")
    assert settings == {"maxmemory": "1gb", "appendonly": "no", "save": "60 1", "dir": "/data"}
    assert not rules.is_aof_enabled(settings)


@pytest.mark.parametrize(
    ("existing", "settings", "after"),
    [
        pytest.param((), AOF_ON, {}, id="empty member with AOF"),
        pytest.param((), AOF_OFF, {}, id="empty member without AOF"),
        pytest.param(("dump.rdb",), AOF_OFF, {"dump.rdb": "dump.rdb"}, id="RDB is loaded directly"),
        pytest.param(
            ("dump.rdb",),
            AOF_ON,
            {"dump.rdb": "dump.rdb", BASE: "dump.rdb", MANIFEST: INITIAL_MANIFEST},
            id="RDB becomes the AOF base",
        ),
        pytest.param(
            ("dump.rdb", BASE, MANIFEST),
            AOF_ON,
            {name: name for name in ("dump.rdb", BASE, MANIFEST)},
            id="existing AOF is kept",
        ),
        pytest.param(
            ("dump.rdb", BASE, MANIFEST),
            AOF_OFF,
            {"dump.rdb": "dump.rdb", moved_aside(BASE): BASE, moved_aside(MANIFEST): MANIFEST},
            id="unused AOF is moved aside",
        ),
        pytest.param(
            ("dump.rdb", INCREMENT),
            AOF_ON,
            {"dump.rdb": "dump.rdb", BASE: "dump.rdb", MANIFEST: INITIAL_MANIFEST, moved_aside(INCREMENT): INCREMENT},
            id="stale AOF increment is moved aside",
        ),
    ],
)
def test_data_directory_is_converted_to_the_configured_format(
    tmp_path: Path, existing: tuple[str, ...], settings: dict[str, str], after: dict[str, str]
) -> None:
    for name in existing:
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(name)
    for _ in range(2):
        rules.convert_format(tmp_path, settings)
    files = {str(file.relative_to(tmp_path)): file.read_text() for file in tmp_path.rglob("*") if file.is_file()}
    assert files == after


def test_disabling_aof_without_a_snapshot_is_refused(tmp_path: Path) -> None:
    (tmp_path / "appendonlydir").mkdir()
    (tmp_path / MANIFEST).touch()
    with pytest.raises(ValueError, match="has an append-only file but no snapshot"):
        rules.convert_format(tmp_path, AOF_OFF)
    assert (tmp_path / MANIFEST).exists()
