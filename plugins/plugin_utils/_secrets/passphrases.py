# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service's backup passphrases, grouped by whether a repository must accept or reject them."""

from __future__ import annotations

from .model import SecretsError, Store

NAME = "backup"


def passphrases(store: Store, service: str) -> dict[str, list[str]]:
    """Return the passphrases that must open a repository (`accepted`, current first) and that must not (`refused`).

    Raises SecretsError.
    """
    secret = store.read(service).get(NAME)
    if secret is None:
        raise SecretsError(f"{service}/{NAME}: is not a secret of this site")
    return {"accepted": secret.accepted(), "refused": [secret.retired] if secret.retired else []}
