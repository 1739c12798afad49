# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Options of every module that connects to etcd."""

    DOCUMENTATION = r"""
options:
  endpoints:
    description: Base URLs of the members, such as V(https://10.77.1.11:2379). The first one that responds is used.
    type: list
    elements: str
    required: true
  ca:
    description: Path to the CA certificates used to verify the members' certificates.
    type: path
    required: true
  certificate:
    description: Path to the client certificate.
    type: path
    required: true
  key:
    description: Path to the private key of the client certificate.
    type: path
    required: true
  user:
    description: User to authenticate as. Not needed while authentication is disabled.
    type: str
    default: root
  password:
    description: Password of O(user).
    type: str
"""
