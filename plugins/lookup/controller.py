# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the identity of the current run."""

from __future__ import annotations

DOCUMENTATION = r"""
name: controller
short_description: The identity of the current run, for messages and locks
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns the user, machine and process ID of the run. The value is the same for all hosts and tasks of one run.
options:
  _terms:
    description: Not used.
    type: list
    elements: str
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the identity of this run
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.controller') }}"
"""

RETURN = r"""
_raw:
  description: One string, such as V(alice@laptop, process 4711).
  type: list
  elements: str
"""

from typing import Any

from ansible.plugins.lookup import LookupBase

from ..plugin_utils._runs import controller


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.controller')`."""

    def run(self, *_: Any, **__: Any) -> list[str]:
        """Return the identity as a single item."""
        return [controller.name()]
