# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Options shared by the modules that recover a server from the backup repositories."""

    DOCUMENTATION = r"""
requirements:
  - pgBackRest, configured, on the host
  - psycopg2 on the host
options:
  stanza:
    description: The pgBackRest stanza, which is the cluster's name in the repositories.
    type: str
    required: true
  bin_dir:
    description: Directory of the PostgreSQL binaries.
    type: path
    required: true
  data_dir:
    description: Data directory. Its contents are replaced.
    type: path
    required: true
  parameters:
    description: Current server parameters.
    type: dict
    default: {}
  timeout:
    description: Timeout in seconds for each long-running step.
    type: int
    default: 14400
"""
