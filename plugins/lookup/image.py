# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up a container image's reference in the lock file."""

from __future__ import annotations

DOCUMENTATION = r"""
name: image
short_description: Look up a container image's reference in the lock file
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads the site's lock file, or the collection's C(artifacts.lock.yml) if the site has none.
  - A modified source build has its own reference, which is returned if the mirror has that build.
options:
  _terms:
    description: Image names.
    type: list
    elements: str
    required: true
  lock:
    description: Lock file to use instead of the collection's.
    type: path
    vars:
      - name: mirror_lock
  directory:
    description: The mirror directory on the controller.
    type: path
    version_added: 1.0.0
    vars:
      - name: mirror_directory
seealso:
  - module: holdfast.platform.images
  - plugin: holdfast.platform.artifact
    plugin_type: lookup
"""

EXAMPLES = r"""
- name: Show the reference of the pause image
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.image', 'pause') }}"
"""

RETURN = r"""
_raw:
  description: The reference of each image.
  type: list
  elements: str
  sample: ["registry.k8s.io/pause:3.10.2"]
"""


from ..plugin_utils._artifacts import lock as artifact_lock
from ..plugin_utils._artifacts import mirror, site_versions
from ..plugin_utils._services.lookup import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.image', name)`."""

    def find(self, terms: list[str]) -> list[str]:
        """Return the references."""
        lock = artifact_lock.load(self.get_option("lock"), chosen=site_versions.chooser(self.variables, self._templar))
        directory = mirror.resolve_directory(self.get_option("directory"))
        return [image["reference"] for image in mirror.images(directory, lock.images(map(str, terms)), "")[0]]
