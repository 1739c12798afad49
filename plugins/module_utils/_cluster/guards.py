# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Guards that services bring, by kind. Made by `make specs`."""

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
        from ansible_collections.holdfast.platform.plugins.module_utils._consul import guard as consul

        return consul.GUARDS[kind]
    if kind in ["elasticsearch"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import guard as elasticsearch

        return elasticsearch.GUARDS[kind]
    if kind in ["etcd"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._etcd import guard as etcd

        return etcd.GUARDS[kind]
    if kind in ["kubernetes"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import guard as kubernetes

        return kubernetes.GUARDS[kind]
    if kind in ["postgresql"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import guard as postgresql

        return postgresql.GUARDS[kind]
    if kind in ["prometheus"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._prometheus import guard as prometheus

        return prometheus.GUARDS[kind]
    if kind in ["rabbitmq"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import guard as rabbitmq

        return rabbitmq.GUARDS[kind]
    if kind in ["redis", "redis_shards"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._redis import guard as redis

        return redis.GUARDS[kind]
    raise KeyError(kind)
