# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Options shared by all modules that connect to Consul."""

    DOCUMENTATION = r"""
options:
  members:
    description: The API base URL of each server, by name, such as V(https://10.77.1.11:8501).
    type: dict
    required: true
  ca:
    description: File with the CA certificates that the servers are verified against.
    type: path
    required: true
  tokens:
    description: Management tokens that may be valid, the current one first.
    type: list
    elements: str
    default: []
"""
