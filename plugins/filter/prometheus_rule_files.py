# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepare Prometheus rule files for a host."""

from __future__ import annotations

DOCUMENTATION = r"""
name: prometheus_rule_files
short_description: Prepare Prometheus rule files for a host
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Copies a plain rule file unchanged, and extracts the groups of PrometheusRule objects.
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
      {{ query('holdfast.platform.documents', 'rules/*.yml', format='text')
      | holdfast.platform.prometheus_rule_files('/etc/rules') }}
"""

RETURN = r"""
_value:
  description: The files by path, in the format that M(holdfast.platform.bundle) expects.
  type: dict
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring import rules
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError


def prometheus_rule_files(texts: Iterable[Mapping[str, str]], directory: str) -> dict[str, dict[str, str]]:
    """Return the files by path. Raises AnsibleFilterError if one is not a rule file."""
    try:
        return {path: {"content": content} for path, content in rules.files(texts, directory).items()}
    except InvalidError as error:
        raise AnsibleFilterError(str(error)) from None


class FilterModule:
    """Filter plugin entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"prometheus_rule_files": prometheus_rule_files}
