#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: connection_settings
short_description: The settings with which a client connects to a service
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on the controller. Gives the addresses, ports, CA and user, from the key C(connect) of the descriptor.
  - The result also goes to the file that the variable C(site_result_file) names. The task then returns none of it.
attributes:
  check_mode:
    support: full
    description: It only reads.
  diff_mode:
    support: none
    description: It has no diff.
options:
  service:
    description: The one service.
    type: list
    elements: str
    required: true
  user:
    description: A user as the inventory declares it. By default the built-in account, or the only declared user.
    type: str
    default: ""
  show_password:
    description: Whether to include the user's password.
    type: bool
    default: false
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
