# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_hooks
short_description: Run a shared operation with Kafka's guard, status and login check
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
description:
  - The shared actions, such as M(holdfast.platform.member), run this module with their own options.
attributes:
  check_mode:
    support: full
    description: As in the shared module.
  diff_mode:
    support: none
    description: There is no diff.
"""

EXAMPLES = r"""
- name: Start Kafka, which runs this module
  holdfast.platform.member:
    service: kafka
    units: [kafka.service]
    guard: "{{ kafka_guard }}"
"""

RETURN = r"""
"""

from ..module_utils import service
from ..module_utils._kafka.hooks import HOOKS

if __name__ == "__main__":
    service.main(HOOKS)
