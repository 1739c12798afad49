# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up a lock file for a version of Consul."""

from __future__ import annotations

DOCUMENTATION = r"""
name: consul_lock
short_description: Get the path of a lock file that pins a given Consul version
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - A new member needs the version that its cluster runs, even if the site already selects the next one.
  - Returns the site's lock file if the site selects that version. Otherwise searches the mirror for it, as the site's
    or the collection's lock file would have downloaded it, and returns a temporary lock file.
options:
  _terms:
    description: The Consul version.
    type: list
    elements: str
    required: true
  lock:
    description: The site's lock file, if it has one.
    type: path
    vars:
      - name: mirror_lock
  directory:
    description: The mirror directory on the controller.
    type: path
    vars:
      - name: mirror_directory
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Install Consul 1.14.11
  holdfast.platform.artifact:
    names: [consul]
    lock: "{{ lookup('holdfast.platform.consul_lock', '1.14.11') }}"
"""

RETURN = r"""
_raw:
  description: The path of the lock file.
  type: list
  elements: str
"""

import json
import tempfile
from pathlib import Path

from ansible import constants
from ansible.errors import AnsibleError

from ..plugin_utils._artifacts import lock, mirror, site_versions
from ..plugin_utils._services.lookup import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.consul_lock', version)`."""

    def find(self, terms: list[str]) -> list[str]:
        """Return the path."""
        site, directory = (
            Path(self.get_option("lock") or lock.LOCK),
            mirror.resolve_directory(self.get_option("directory")),
        )
        chosen = site_versions.chooser(self.variables, self._templar)
        return [str(lock_file_for(str(terms[0]), site, directory, Path(constants.DEFAULT_LOCAL_TMP), chosen))]


def lock_file_for(version: str, site: Path, directory: Path, scratch: Path, chosen: lock.Chooser | None = None) -> Path:
    """Return a lock file for the version. Raises AnsibleError if the site does not pin it and the mirror lacks it."""
    (locked,) = lock.load(site, chosen=chosen).select(["consul"])
    if locked.version == version:
        return site
    for source in (site, lock.LOCK):
        document = lock.read_document(source)
        document["artifacts"] = {"consul": {**document["artifacts"]["consul"], "version": version, "variable": None}}
        document["pins"] = {} if locked.pins is None else {"consul": locked.pins}
        with tempfile.NamedTemporaryFile("w", encoding="utf-8", dir=scratch, suffix=".yml", delete=False) as file:
            json.dump(document, file)
        (candidate,) = lock.load(file.name, require_pins=False).select(["consul"])
        if not mirror.unverified(directory, candidate) and mirror.offers(directory, [candidate], "")[1]:
            return Path(file.name)
    verified = "" if locked.pins is None else " that matches pins.consul"
    raise AnsibleError(
        f"this host needs Consul {version}, which the cluster runs, but the site selects {locked.version} and the "
        f"mirror has no {version}{verified}. Set consul_version to {version}, fill the mirror and rerun. "
        "Upgrade afterward"
    )
