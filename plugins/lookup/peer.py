# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up what a site needs from the other site of its pair."""

from __future__ import annotations

DOCUMENTATION = r"""
name: peer
short_description: Settings and secrets of the other site of a standby pair
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads the C(group_vars/all) and the secrets of the site that C(standby) or C(standby_of) names in the site file.
  - C(roots) returns its root certificates, and C(secret, PATH) one of its secrets. Both are empty until that site has
    generated its secrets.
  - C(port, SERVICE, NAME) returns one of its ports.
  - C(offsite) returns its bucket, like the lookup C(offsite). C(witness) returns the place in the declared primary's
    bucket that records which site is active. Both are empty without a bucket.
options:
  _terms:
    description: What to return, and its arguments.
    type: list
    elements: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the other site's PostgreSQL port
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.peer', 'port', 'postgresql', 'server') }}"
"""

RETURN = r"""
_raw:
  description: A single item, which may contain a secret.
  type: list
  elements: raw
"""

from collections.abc import Callable
from functools import cached_property
from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._pki import authority as pki
from ..plugin_utils._pki import site_ca
from ..plugin_utils._secrets.lookup import SecretsLookup
from ..plugin_utils._secrets.model import split_path
from ..plugin_utils._secrets.store import PeerSite
from ..plugin_utils._site import offsite, pair


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.peer', view, ...)`."""

    errors = (*SecretsLookup.errors, pki.PkiError)

    def find(self, terms: list[str]) -> list[Any]:
        """Return a list that holds the requested value."""
        views: dict[str, Callable[..., Any]] = {
            "roots": self._roots,
            "secret": self._secret,
            "port": self._port,
            "offsite": self._offsite,
            "witness": self._witness,
        }
        if not terms or terms[0] not in views:
            raise AnsibleError(f"expected one of {', '.join(views)} as the first term")
        if not self.variables.get(pair.VARIABLE):
            raise AnsibleError("this site has no other site: set standby or standby_of in site.yml")
        return [views[terms[0]](*map(str, terms[1:]))]

    @cached_property
    def _peer(self) -> PeerSite:
        return PeerSite(self.variables[pair.VARIABLE], self._loader)

    def _roots(self) -> str:
        authority = site_ca.authority_of(self._peer.store().read(site_ca.OWNER))
        return authority.bundle if authority else ""

    def _secret(self, path: str) -> str:
        owner, name = split_path(path)
        secret = self._peer.store().read(owner).get(name)
        return secret.current if secret else ""

    def _port(self, service: str, name: str) -> int:
        return self.catalogue.port(service, name, self.variables[pair.VARIABLE]["ports"])

    def _offsite(self) -> dict[str, str]:
        return offsite.bucket(self._peer.setting)

    def _witness(self) -> dict[str, str]:
        """Use a prefix beside the backups, so that `backup rollback` does not undo a failover."""
        bucket = self._offsite() if self.variables[pair.VARIABLE]["primary"] else offsite.bucket(self.inventory.setting)
        return bucket and {**bucket, "prefix": f"{bucket['prefix']}.witness"}
