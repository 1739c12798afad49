# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Options shared by the modules that use Keycloak's admin API."""

    DOCUMENTATION = r"""
options:
  members:
    description: The base URL of each member, by name, such as V(https://10.77.1.101:8443).
    type: dict
    required: true
  ca:
    description: File with the CA certificates that the members are verified against.
    type: path
    required: true
  secrets:
    description: The valid secrets of Holdfast's service account, the current one first.
    type: list
    elements: str
    required: true
  timeout:
    description: Seconds to wait for a member, and for each response.
    type: int
    default: 120
"""
