# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lock file lookups in a play: versions and image references from the collection's or a site's lock file."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[4]
LOCK = """
go: 1.26.8
artifacts:
  demo:
    version: 4.5.6
    build: {binaries: {demo: ./programs/pause}}
    images: {demo-image: {reference: "registry.example/demo:v{version}", binaries: [demo]}}
"""


@pytest.mark.parametrize(
    ("use_site_lock", "expression", "expected"),
    [
        (False, "lookup('holdfast.platform.image', 'etcd', 'pause').split(':') | first", "registry.k8s.io/etcd"),
        (False, "lookup('holdfast.platform.image', 'paus')", "unknown image; did you mean 'pause'?"),
        (False, "lookup('holdfast.platform.artifact', 'etdc')", "unknown artifact; did you mean 'etcd'?"),
        (
            True,
            "lookup('holdfast.platform.image', 'demo-image') ~ ' ' ~ lookup('holdfast.platform.artifact', 'demo')",
            "registry.example/demo:v4.5.6 4.5.6",
        ),
    ],
)
def test_image_and_artifact_lookups_read_the_lock_file(
    tmp_path: Path, use_site_lock: bool, expression: str, expected: str
) -> None:
    lock = tmp_path / "own.lock.yml"
    lock.write_text(LOCK, encoding="utf-8")
    hosts = tmp_path / "hosts.yml"
    hosts.write_text("all: {hosts: {localhost: {ansible_connection: local}}}\n", encoding="utf-8")
    arguments = [
        *("localhost", "-m", "ansible.builtin.debug", "-a", f'msg="{{{{ {expression} }}}}"'),
        *(["-e", json.dumps({"mirror_lock": str(lock)})] if use_site_lock else []),
    ]
    result = subprocess.run(
        [Path(sys.executable).with_name("ansible"), *arguments],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_LOAD_CALLBACK_PLUGINS": "false", "ANSIBLE_INVENTORY": str(hosts)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert expected in result.stdout + result.stderr
