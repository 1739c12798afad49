# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The exit status and cancellation of the pg_rewind wrapper. The `postgresql` scenario tests it with real servers."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from jinja2 import Environment

TEMPLATE = Path(__file__).parents[3] / "roles/postgresql/templates/usr/local/lib/holdfast/pg-rewind.j2"
REWIND = ["--restore-target-wal", "-D", "/data", "--source-server", "dbname=postgres host=leader"]


def wrapper(directory: Path, **binaries: str) -> Path:
    """Render the wrapper beside binaries that consist of one shell command each."""
    scripts = {name: f"#!/bin/sh\n{command}\n" for name, command in binaries.items()}
    template = Environment(autoescape=False).from_string(TEMPLATE.read_text(encoding="utf-8"))  # noqa: S701
    scripts["wrapper"] = template.render({"__postgresql_bin": directory})
    for name, text in scripts.items():
        (directory / name).write_text(text, encoding="utf-8")
        (directory / name).chmod(0o755)
    return directory / "wrapper"


@pytest.mark.parametrize(
    ("arguments", "status", "written_to"),
    [(REWIND, 0, "dbname=postgres host=leader\n"), (REWIND, 3, ""), (["--help"], 0, "")],
)
def test_status_is_that_of_pg_rewind_and_only_a_rewind_is_followed_by_a_write(
    tmp_path: Path, arguments: list[str], status: int, written_to: str
) -> None:
    script = wrapper(tmp_path, pg_rewind=f'printf "%s\\n" "$@"; exit {status}', psql='echo "$3" >&2; exit 2')
    result = subprocess.run([script, *arguments], capture_output=True, text=True, check=False)
    assert (result.returncode, result.stdout.splitlines(), result.stderr) == (status, arguments, written_to)


def test_terminating_the_wrapper_terminates_pg_rewind(tmp_path: Path) -> None:
    script = wrapper(tmp_path, pg_rewind="sleep 1; kill $PPID; exec sleep 120", psql="echo written >&2")
    # The pipes stay open, and the call times out, if the child survives.
    result = subprocess.run([script, *REWIND], capture_output=True, text=True, check=False, timeout=60)
    assert (result.returncode, result.stderr) == (143, "")
