# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepare Alertmanager template files for a host."""

from __future__ import annotations

DOCUMENTATION = r"""
name: alertmanager_template_files
short_description: Prepare Alertmanager template files for a host
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Gives each file a unique path, and leaves its content unchanged.
positional: directory
options:
  _input:
    description: The files, as P(holdfast.platform.documents#lookup) returns them with C(format=text).
    type: list
    elements: dict
    required: true
  directory:
    description: The directory for the files on the host.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Show the result
  ansible.builtin.debug:
    msg: >-
      {{ query('holdfast.platform.documents', 'templates/*.tmpl', format='text')
      | holdfast.platform.alertmanager_template_files('/etc/templates') }}
"""

RETURN = r"""
_value:
  description: The files by path, as M(holdfast.platform.bundle) takes them.
  type: dict
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring.names import target


def alertmanager_template_files(texts: Iterable[Mapping[str, str]], directory: str) -> dict[str, dict[str, str]]:
    """Return the files, in the order given."""
    made: dict[str, dict[str, str]] = {}
    for text in texts:
        made[target(text["file"], directory, ".tmpl", made)] = {"content": text["content"]}
    return made


class FilterModule:
    """Ansible's way to find the filter."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name the filter."""
        return {"alertmanager_template_files": alertmanager_template_files}
