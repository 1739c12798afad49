# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret, ssh_private_key
from ansible_collections.holdfast.platform.plugins.plugin_utils._ssh.deploy_key import (
    DeployKeyError,
    was_key_accepted,
    write,
)

OLD, NEW, OTHER = (ssh_private_key(bytes([number]) * 32) for number in range(3))


def test_key_file_holds_the_current_version_with_mode_0600(tmp_path: Path) -> None:
    file = tmp_path / "key"
    assert write(file, Secret(OLD, ""), check=True)
    assert not file.exists()
    assert write(file, Secret(OLD, ""), check=False)
    assert not write(file, Secret(OLD, "", next=NEW), check=False)
    assert write(file, Secret(NEW, "", previous=OLD), check=False)
    assert file.read_text() == NEW
    assert file.stat().st_mode & 0o777 == 0o600
    file.chmod(0o644)
    assert write(file, Secret(NEW, ""), check=False)
    assert file.stat().st_mode & 0o777 == 0o600
    assert list(tmp_path.iterdir()) == [file]


@pytest.mark.parametrize("text", [OTHER, "not a key\n"])
def test_file_with_unrelated_content_is_not_overwritten(tmp_path: Path, text: str) -> None:
    file = tmp_path / "key"
    file.write_text(text)
    with pytest.raises(DeployKeyError, match="contains a different key than base/deploy_key"):
        write(file, Secret(OLD, "", next=NEW), check=False)
    assert file.read_text() == text


OFFERED = "debug1: Offering public key: /tmp/k ED25519 SHA256:x explicit\n"
ACCEPTED = OFFERED + "debug1: Server accepts key: /tmp/k ED25519 SHA256:x explicit\n"
ANOTHER = OFFERED + "debug1: Server accepts key: /root/.ssh/id_rsa RSA SHA256:y\n"


@pytest.mark.parametrize(
    ("status", "output", "accepted"),
    [
        (0, ACCEPTED, True),
        (255, f"{OFFERED}deploy@10.77.1.11: Permission denied (publickey).\n", False),
        (0, ANOTHER, False),
    ],
)
def test_key_acceptance_is_read_from_ssh_debug_output(status: int, output: str, accepted: bool) -> None:
    assert was_key_accepted("/tmp/k", status, output) is accepted


@pytest.mark.parametrize(
    ("status", "output"),
    [
        (255, "ssh: connect to host 10.77.1.11 port 22: Connection refused\n"),
        (255, f"{ACCEPTED}Connection closed by 10.77.1.11 port 22\n"),
        (255, "Host key verification failed.\n"),
    ],
)
def test_inconclusive_ssh_login_raises_an_error(status: int, output: str) -> None:
    with pytest.raises(DeployKeyError, match="ssh exited with 255 and printed"):
        was_key_accepted("/tmp/k", status, output)
