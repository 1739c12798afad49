# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The site's secrets move to a key-value backend, a password is rotated there, and they move back to files."""

from __future__ import annotations

import json
import subprocess
from collections import Counter
from pathlib import Path

import pytest

from tests.integration.conftest import ROOT, RunningLab
from tests.kv import DATA
from tests.kv.fake import FakeKV

SECRET = "postgresql/app_rw"


@pytest.mark.full
def test_rotation_with_key_value_backend(lab: RunningLab, tmp_path: Path) -> None:
    server = FakeKV(tmp_path)
    backend = {"secrets_kv": {"url": server.url, "ca_file": str(server.ca_file)}}
    token = server.token(DATA)

    def play(name: str, *options: str, fails: bool = False, **variables: object) -> subprocess.CompletedProcess[str]:
        server.requests.clear()
        extra = json.dumps({**backend, **variables})
        result = lab.play(ROOT / f"playbooks/{name}.yml", "-e", extra, *options, VAULT_TOKEN=token)
        assert (result.returncode != 0) == fails, result.stdout + result.stderr
        return result

    def count_requests() -> Counter[str]:
        return Counter(request.split("/")[0] for request in server.requests)

    before = lab.secret(SECRET)
    play("secrets_move", secrets_move_to="kv")
    try:
        owners = len(server.entries)
        assert owners > 3
        play("verify", "--tags", "credentials", secrets_backend="kv")
        assert count_requests() == {"LIST secret": 1, "GET secret": owners}, server.requests
        play("rotate", secrets_backend="kv", rotate_secret=SECRET)
        print(f"backend requests during a rotation: {dict(count_requests())}")
        # Each write rereads its entry, but no host's worker has to fetch what another worker has changed.
        counts = count_requests()
        assert counts["LIST secret"] == 1
        assert counts["GET secret"] < owners + 2 * counts["POST secret"], server.requests
        entry = server.entries["holdfast/lab/postgresql"][-1]["app_rw"]
        assert entry["current"] != before
        assert "journal" not in entry
        refused = play("secrets_move", secrets_move_to="files", secrets_backend="kv", fails=True)
        assert f"the target already has different values: {SECRET}; nothing was moved" in " ".join(
            refused.stdout.split()
        )
    finally:
        play("secrets_move", secrets_move_to="files", secrets_move_replace=True, secrets_move_remove=True)
        server.stop()
    assert server.entries == {}
    assert lab.secret(SECRET) == entry["current"]
    play("verify", "--tags", "credentials")
