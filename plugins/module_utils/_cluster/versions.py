# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a package may not go from one version to another. Made by `make specs`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

KINDS = (
    "elasticsearch",
    "etcd-server",
    "rabbitmq-server",
)


def get(kind: str) -> Callable[..., Any]:
    """Import the file that has it, and no other. Raises KeyError."""
    if kind in ["elasticsearch"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import versions as elasticsearch

        return elasticsearch.REFUSALS[kind]
    if kind in ["etcd-server"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._etcd import versions as etcd

        return etcd.REFUSALS[kind]
    if kind in ["rabbitmq-server"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import versions as rabbitmq

        return rabbitmq.REFUSALS[kind]
    raise KeyError(kind)
