# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up an artifact's version in the lock file."""

from __future__ import annotations

DOCUMENTATION = r"""
name: artifact
short_description: Look up an artifact's version in the lock file
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads the site's lock file, or the collection's C(artifacts.lock.yml) if the site has none.
  - If the entry names an inventory variable and the site sets it, returns that version instead.
options:
  _terms:
    description: Artifact names.
    type: list
    elements: str
    required: true
  lock:
    description: Lock file to use instead of the collection's.
    type: path
    vars:
      - name: mirror_lock
seealso:
  - module: holdfast.platform.artifact
  - plugin: holdfast.platform.image
    plugin_type: lookup
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the pinned Kubernetes version
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.artifact', 'kubernetes') }}"
"""

RETURN = r"""
_raw:
  description: The version of each artifact.
  type: list
  elements: str
  sample: ["1.36.3"]
"""


from ..plugin_utils._artifacts import lock as artifact_lock
from ..plugin_utils._artifacts import site_versions
from ..plugin_utils._services.lookup import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.artifact', name)`."""

    def find(self, terms: list[str]) -> list[str]:
        """Return the versions."""
        lock = artifact_lock.load(self.get_option("lock"), chosen=site_versions.chooser(self.variables, self._templar))
        return [artifact.version for artifact in lock.select(map(str, terms))]
