# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read third-party files that the inventory refers to."""

from __future__ import annotations

DOCUMENTATION = r"""
name: documents
short_description: The content of YAML, JSON or text files, without templating
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads files such as Prometheus rules, dashboards, exports and manifests. Their C({{ }}) is left alone.
  - Relative paths start at the directory of the inventory. A pattern that matches no file is an error, and so is
    an empty file.
  - Accepts UTF-8 with or without a byte-order mark, UTF-16 with one, and any line endings.
options:
  _terms:
    description: Paths or glob patterns, or lists of them.
    type: list
    elements: raw
  format:
    description: V(data) parses YAML, or JSON if the name ends in C(.json). V(text) returns the file as a string.
    type: str
    choices: [data, text]
    default: data
  variable:
    description: The variable that names the files, for error messages.
    type: str
    default: documents
"""

EXAMPLES = r"""
- name: Show the objects of all manifests
  ansible.builtin.debug:
    msg: "{{ query('holdfast.platform.documents', 'files/*.yaml') | map(attribute='content') }}"
"""

RETURN = r"""
_raw:
  description: One item for each document that is not empty, or for each text file, with C(file) and C(content).
  type: list
  elements: dict
"""

from pathlib import Path
from typing import Any

from ..plugin_utils._services.lookup import SiteLookup
from ..plugin_utils._site import documents
from ..plugin_utils._site.inputs import listed
from ..plugin_utils._site.problems import text_of


class LookupModule(SiteLookup):
    """`query('holdfast.platform.documents', paths, variable=name)`."""

    def find(self, terms: list[Any]) -> list[dict[str, Any]]:
        """Return the documents."""
        directory = self.variables.get("site_directory") or self.variables.get("inventory_dir") or "."
        patterns = [str(pattern) for term in terms for pattern in listed(term)]
        files = documents.find(patterns, Path(self._templar.template(directory)), self.get_option("variable"))
        if self.get_option("format") == "text":
            return [{"file": str(file), "content": text_of(file, str(file))} for file in files]
        return [{"file": str(file), "content": content} for file in files for content in documents.parse(file)]
