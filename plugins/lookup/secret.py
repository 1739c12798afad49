# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the site's secrets."""

from __future__ import annotations

DOCUMENTATION = r"""
name: secret
short_description: Read one of the site's secrets
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads the current value of a secret from the site's secrets backend.
  - P(holdfast.platform.secrets#module) generates secrets at the start of a run. This lookup never does.
  - In check mode, a secret that does not exist yet yields a random value in the declared format. The value is never
    stored and stays the same for the whole run, so that check mode works on a site that has never been deployed.
options:
  _terms:
    description: Secrets, each as C(owner/name).
    type: list
    elements: str
    required: true
  version:
    description:
      - The version to read. Requesting a version that the secret does not have is an error.
      - V(others) returns all values except the current one, and none outside a rotation. Use it with C(query).
      - V(accepted) returns the values that a service with several valid values must accept, the current one first. Use
        it with C(query).
    type: str
    choices: [current, previous, next, others, accepted]
    default: current
notes:
  - Secrets are stored in Ansible Vault files or, with V(secrets_backend=kv), on the server set in V(secrets_kv).
    V(secrets_backend=site) uses both.
  - The variable V(secrets_dir) sets the directory (default C(secrets) in the inventory directory).
    The vault password is the run's own, or comes from the file or script in the variable
    V(secrets_vault_password_file).
  - Pass values only to module options that are marked C(no_log), or to files that only their user can read.
"""

EXAMPLES = r"""
- name: Create the replication user
  community.postgresql.postgresql_user:
    name: replicator
    password: "{{ lookup('holdfast.platform.secret', 'postgresql/replication') }}"
"""

RETURN = r"""
_raw:
  description: One value for each term.
  type: list
  elements: str
"""

from typing import Any

from ..plugin_utils._secrets.lookup import SecretsLookup


class LookupModule(SecretsLookup):
    """The lookup `holdfast.platform.secret`."""

    def find(self, terms: list[Any]) -> list[str]:
        """Return the values of the secrets that the terms name."""
        if self.get_option("version") == "accepted":
            return [value for term in terms for value in self.read(term).accepted()]
        if self.get_option("version") == "others":
            return [value for term in terms for value in self.read(term).versions()[1:]]
        return [self.value(term, self.get_option("version")) for term in terms]
