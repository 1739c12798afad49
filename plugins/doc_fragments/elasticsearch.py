# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Connection options of the Elasticsearch modules."""

    DOCUMENTATION = r"""
options:
  members:
    description: Mapping of member names to the base URLs of their REST APIs, such as V(https://10.77.1.11:9200).
    type: dict
    required: true
  ca:
    description: Path of the CA bundle that verifies the members' certificates.
    type: path
    required: true
  user:
    description: Name of the cluster administrator.
    type: str
    required: true
  password:
    description: Password of O(user).
    type: str
    required: true
"""
