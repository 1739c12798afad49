# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """What the drills of services with restic backups share."""

    DOCUMENTATION = r"""
options:
  timeout:
    description: Seconds to wait for the temporary server to start and load the backup.
    type: int
    default: 900
notes:
  - Runs on a member. Downloads the latest backup from the repositories that can be read, and verifies its checksums.
  - The temporary server has its own user and network namespace, and cannot see the host's data.
  - Fails before the server starts if the host lacks disk space or memory.
  - The server and its files are removed at the end, also if the module is killed.
"""
