# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What etcd brings to the shared operations."""

from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.hooks import Hooks
from ansible_collections.holdfast.platform.plugins.module_utils._etcd import guard, logins, status, versions

HOOKS = Hooks(
    guards={"etcd": guard.create_adapter},
    statuses={"etcd": status.report},
    logins={"etcd": logins.log_in, "etcd_token": logins.check_token_key},
    refusals={"etcd-server": versions.refusal},
)
