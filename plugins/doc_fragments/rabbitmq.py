# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Connection options for a RabbitMQ cluster."""

    DOCUMENTATION = r"""
options:
  members:
    description: Base URL of each member's management API, by inventory name.
    type: dict
    required: true
  nodes:
    description: RabbitMQ node name of each member, by inventory name, such as V(rabbit@data-a1.lab.internal).
    type: dict
    required: true
  ca:
    description: File with the CA certificates that sign the members' certificates.
    type: path
    required: true
  user:
    description: Name of an administrator.
    type: str
    required: true
  password:
    description: The administrator's password.
    type: str
    required: true
"""
