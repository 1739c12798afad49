# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepare exported Grafana dashboards for provisioning."""

from __future__ import annotations

DOCUMENTATION = r"""
name: grafana_dashboard_files
short_description: Prepare exported Grafana dashboards for provisioning
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Resolves the Prometheus data sources and constants under C(__inputs), and rejects duplicate UIDs and titles.
positional: directory, datasource
options:
  _input:
    description: The files, as returned by P(holdfast.platform.documents#lookup).
    type: list
    elements: dict
    required: true
  directory:
    description: The directory for the files on the host.
    type: str
    required: true
  datasource:
    description: The UID of the Prometheus data source.
    type: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the result
  ansible.builtin.debug:
    msg: >-
      {{ query('holdfast.platform.documents', 'dashboards/*.json')
      | holdfast.platform.grafana_dashboard_files('/srv/dashboards', 'prometheus-watch-a1') }}
"""

RETURN = r"""
_value:
  description: The files by path, in the format that M(holdfast.platform.bundle) expects.
  type: dict
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._dashboards import exports
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError


def grafana_dashboard_files(
    documents: Iterable[Mapping[str, Any]], directory: str, datasource: str
) -> dict[str, dict[str, str]]:
    """Return the files, which Grafana reloads automatically. Raises AnsibleFilterError if one cannot be provisioned."""
    try:
        files = exports.files(documents, directory, datasource)
    except InvalidError as error:
        raise AnsibleFilterError(str(error)) from None
    return {path: {"effect": "none", "content": content} for path, content in files.items()}


class FilterModule:
    """Filter plugin entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"grafana_dashboard_files": grafana_dashboard_files}
