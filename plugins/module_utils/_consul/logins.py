# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Login check for Consul tokens."""

from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.module_utils._consul import client as consul
from ansible_collections.holdfast.platform.plugins.module_utils._host.login import Login, Refused


def check_token(login: Login, host: str, user: str, password: str) -> None:  # noqa: ARG001 - a token has no user
    """Check that a server accepts the token."""
    with consul.Client([login.url(host)], ca=login.ca, token=password) as client:
        if refusal := client.token_refusal():
            raise Refused(refusal)
