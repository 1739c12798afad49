# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Status checks of services, by the kind of their guard. Made by `make specs`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

KINDS = (
    "consul",
    "elasticsearch",
    "etcd",
    "kubernetes",
    "postgresql",
    "prometheus",
    "rabbitmq",
    "redis",
    "redis_shards",
)


def get(kind: str) -> Callable[..., Any]:
    """Import the file that has it, and no other. Raises KeyError."""
    if kind in ["consul"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._consul import status as consul

        return consul.STATUS[kind]
    if kind in ["elasticsearch"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import status as elasticsearch

        return elasticsearch.STATUS[kind]
    if kind in ["etcd"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._etcd import status as etcd

        return etcd.STATUS[kind]
    if kind in ["kubernetes"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import status as kubernetes

        return kubernetes.STATUS[kind]
    if kind in ["postgresql"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import status as postgresql

        return postgresql.STATUS[kind]
    if kind in ["prometheus"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._prometheus import status as prometheus

        return prometheus.STATUS[kind]
    if kind in ["rabbitmq"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import status as rabbitmq

        return rabbitmq.STATUS[kind]
    if kind in ["redis", "redis_shards"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._redis import status as redis

        return redis.STATUS[kind]
    raise KeyError(kind)
