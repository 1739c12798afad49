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
  - Assigns each file a unique path and leaves its content unchanged.
positional: directory
options:
  _input:
    description: The files, as returned by P(holdfast.platform.documents#lookup) with C(format=text).
    type: list
    elements: dict
    required: true
  directory:
    description: The directory for the files on the host.
    type: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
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
  description: The files by path, in the format that M(holdfast.platform.bundle) expects.
  type: dict
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring.names import target


def alertmanager_template_files(texts: Iterable[Mapping[str, str]], directory: str) -> dict[str, dict[str, str]]:
    """Return the files by path, in input order."""
    files: dict[str, dict[str, str]] = {}
    for text in texts:
        files[target(text["file"], directory, ".tmpl", files)] = {"content": text["content"]}
    return files


class FilterModule:
    """Filter plugin entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"alertmanager_template_files": alertmanager_template_files}
