# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the Prometheus stack brings to the shared operations."""

from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.hooks import Hooks
from ansible_collections.holdfast.platform.plugins.module_utils._prometheus import guard, status

HOOKS = Hooks(guards={"prometheus": guard.create_adapter}, statuses={"prometheus": status.report})
