#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: connection_settings
short_description: Look up the client connection settings of a service
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on the controller. Returns the addresses, ports, CA and user, based on the descriptor's C(connect) key.
  - If the variable C(site_result_file) is set, the result is written to that file and the task does not return it.
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module returns no diff.
options:
  service:
    description: The service. Exactly one is required.
    type: list
    elements: str
    required: true
  user:
    description: A user declared in the inventory. The default is the built-in account, or the only declared user.
    type: str
    default: ""
  show_password:
    description: Whether to include the user's password.
    type: bool
    default: false
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Look up how the application connects to PostgreSQL
  holdfast.platform.connection_settings:
    service: postgresql
    user: app_rw
  run_once: true
"""

RETURN = r"""
lines:
  description: The settings as text. Empty when they were written to a file.
  type: list
  elements: str
  returned: success
"""
