# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The deploy key: its file on the controller, and the interpretation of ssh output from a test login."""

from __future__ import annotations

from pathlib import Path

from ...module_utils._host import durable
from .._secrets.model import Secret, SecretsError, ssh_public_key


class DeployKeyError(Exception):
    """The file contains a different key, or a test login was inconclusive. The message has the details."""


def write(file: Path, secret: Secret, *, check: bool) -> bool:
    """Write the current key to the file, readable only by its owner. Returns whether the content or mode differed.

    Raises DeployKeyError if the file contains a key that is not a version of the secret, or OSError.
    """
    existing = file.read_text(encoding="utf-8") if file.exists() else ""
    if existing == secret.current and file.stat().st_mode & 0o077 == 0:
        return False
    if existing and _public(existing) not in {ssh_public_key(value) for value in secret.versions()}:
        raise DeployKeyError(
            f"{file}: contains a different key than base/deploy_key. Import that key with `holdfast secrets import`, "
            "or set base_deploy_key_file to a file that does not exist yet"
        )
    if not check:
        durable.write(file, secret.current, 0o600)
    return True


def _public(private: str) -> str:
    try:
        return ssh_public_key(private)
    except (SecretsError, TypeError):  # not a key, or protected by a passphrase
        return ""


def was_key_accepted(file: str, status: int, output: str) -> bool:
    """Return whether the server accepted the key in a file, based on ssh's DEBUG1 output (OpenSSH sshconnect2.c).

    Another key may also be accepted, so the exit status alone proves nothing. Raises DeployKeyError if inconclusive.
    """
    if f"Server accepts key: {file} " in output and status == 0:
        return True
    if f"Offering public key: {file} " in output and f"Server accepts key: {file} " not in output:
        return False
    last = [line for line in output.splitlines() if line.strip() and not line.startswith("debug1: ")][-3:]
    raise DeployKeyError(f"ssh exited with {status} and printed: {' '.join(last) or 'nothing'}")
