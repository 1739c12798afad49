# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The services whose hooks the shared modules include.

A reboot holds the locks and checks the guards of all of a host's services in one process, and Ansible ships only the
files that a module imports statically. The imports are inside functions, because a host compiles each imported file on
every run. A service that is not listed here brings its own module: see `service.py`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ._cluster.hooks import Hooks, Options, Services

if TYPE_CHECKING:
    from ._cluster.lock import Lock


def _find(name: str) -> Hooks:  # noqa: PLR0912 - one branch per service
    """Return the hooks for a kind, a package or a service. Its first word is the service, as in `redis_shards`."""
    service = name.replace("-", "_").partition("_")[0]
    if service == "consul":
        from ._consul.hooks import HOOKS
    elif service == "elasticsearch":
        from ._elasticsearch.hooks import HOOKS
    elif service == "etcd":
        from ._etcd.hooks import HOOKS
    elif name == "keycloak":
        from ._keycloak.hooks import HOOKS
    elif service == "kubernetes":
        from ._kubernetes.hooks import HOOKS
    elif name == "object_store":
        from ._object_store.hooks import HOOKS
    elif service in ("postgresql", "patroni"):
        from ._postgresql.hooks import HOOKS
    elif service == "prometheus":
        from ._prometheus.hooks import HOOKS
    elif service == "rabbitmq":
        from ._rabbitmq.hooks import HOOKS
    elif service == "redis":
        from ._redis.hooks import HOOKS
    elif service == "replicas":
        from ._cluster.replicas import HOOKS
    elif name == "vault":
        from ._vault.hooks import HOOKS
    elif name == "velero":
        from ._velero.hooks import HOOKS
    else:
        return Hooks()
    return HOOKS


def _lock(options: Options) -> Lock:
    from ._etcd.lock import create_lock

    return create_lock(options)


SERVICES = Services(_find, _lock)
