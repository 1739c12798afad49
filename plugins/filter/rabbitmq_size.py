# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse a size as RabbitMQ does."""

from __future__ import annotations

DOCUMENTATION = r"""
name: rabbitmq_size
short_description: Convert a size in RabbitMQ notation to bytes
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - RabbitMQ reads C(2GB) as decimal and C(2GiB) as binary, and accepts neither fractions nor spaces.
options:
  _input:
    description: The size.
    type: raw
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show 2000000000
  ansible.builtin.debug:
    msg: "{{ '2GB' | holdfast.platform.rabbitmq_size }}"
"""

RETURN = r"""
_value:
  description: The size in bytes, or none if RabbitMQ cannot parse it.
  type: int
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.limits import size


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"rabbitmq_size": size}
