# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test etcd passwords and the key with which members sign tokens."""

from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.module_utils._etcd import client as etcd
from ansible_collections.holdfast.platform.plugins.module_utils._host.login import Login, Refused


def _client(login: Login, host: str) -> etcd.Client:
    return etcd.Client([host], ca=login.ca, certificate=login.certificate, key=login.key)


def log_in(login: Login, host: str, user: str, password: str) -> None:
    """Log in with a password."""
    try:
        _client(login, host).post("auth/authenticate", {"name": user, "password": password})
    except etcd.Refused as refusal:
        if refusal.code == etcd.INVALID_ARGUMENT:  # "authentication failed, invalid user ID or password"
            raise Refused(str(refusal)) from refusal
        raise


def check_token_key(login: Login, host: str, user: str, password: str) -> None:
    """Test the token signing key, passed as the password. The trailing newline of its file is part of the key."""
    try:
        _client(login, host).check_token_key(f"{password}\n", user)
    except etcd.Refused as refusal:
        if refusal.code == etcd.UNAUTHENTICATED:
            raise Refused(str(refusal)) from refusal
        raise
