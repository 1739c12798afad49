# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the models that an Ollama host must install or delete."""

from __future__ import annotations

DOCUMENTATION = r"""
name: ollama_models
short_description: Validate Ollama's declarations, and compare its models with those of a host
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Fails if a variable is invalid, or if the directory C(models) of the mirror lacks a model that it must supply.
options:
  _terms:
    description: A mapping with C(ollama_models), C(ollama_users) and C(ollama_environment).
    type: list
    elements: dict
    required: true
  installed:
    description: The models in a server's C(/api/tags). Without it, all declared models are returned.
    type: list
    elements: dict
  directory:
    description: The mirror directory on the controller.
    type: path
    vars:
      - name: mirror_directory
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show what an empty host needs
  ansible.builtin.debug:
    msg: "{{ query('holdfast.platform.ollama_models', {'ollama_models': {'llama3.2:3b': {}}}, installed=[]) }}"
"""

RETURN = r"""
_raw:
  description:
    - The models that differ, each with C(name), C(problem) and C(action), which is V(pull), V(copy) or V(delete).
    - One to copy also has the mirror's C(store), the path of its C(manifest), and the checksums of its C(blobs).
  type: list
  elements: dict
"""

from typing import Any

from ..plugin_utils._artifacts import mirror
from ..plugin_utils._ollama import models
from ..plugin_utils._services.lookup import SiteLookup
from ..plugin_utils._site.problems import plain


class LookupModule(SiteLookup):
    """`query('holdfast.platform.ollama_models', variables)`."""

    def find(self, terms: list[Any]) -> list[Any]:
        """Return the models."""
        store = mirror.resolve_directory(self.get_option("directory")) / "models"
        return list(models.due(plain(terms[0]), self.get_option("installed"), store))
