# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Authentication options for Prometheus and Alertmanager."""

    DOCUMENTATION = r"""
options:
  user:
    description: User name for basic authentication.
    type: str
    required: true
  password:
    description: Password of O(user).
    type: str
    required: true
  ca:
    description: Path to the CA bundle that verifies the server certificate.
    type: path
    required: true
"""
