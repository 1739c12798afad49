# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Options shared by all modules that connect to the object store."""

    DOCUMENTATION = r"""
options:
  members:
    description: The base URL of each member's master, by member name, such as V(https://10.77.1.11:9333).
    type: dict
    required: true
  ports:
    description: The ports of each member's C(volume), C(filer) and C(s3) servers.
    type: dict
    required: true
  ca:
    description: File with the CA certificates that the servers are verified against.
    type: path
    required: true
  certificate:
    description: Client certificate file.
    type: path
    required: true
  key:
    description: Private key file for O(certificate).
    type: path
    required: true
"""
