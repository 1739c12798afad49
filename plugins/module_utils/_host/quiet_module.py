# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A module class for arguments that contain secrets which the argument specification cannot mark."""

from __future__ import annotations

from ansible.module_utils.basic import AnsibleModule


class QuietModule(AnsibleModule):  # type: ignore[misc]
    """A module that does not write its arguments to the host's journal.

    Ansible masks only the options that the specification marks, and a marked mapping has all its values masked in the
    result too. `AnsibleModule(no_log=True)` has no effect, because the task's own `no_log` replaces it.
    """

    def log(self, msg: str, log_args: object = None) -> None:
        """Log nothing."""
