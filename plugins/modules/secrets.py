#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: secrets
short_description: Generate the site's missing secrets
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Generates the site CA and every secret that the descriptors of the inventory's services declare, if they are missing
    from the site's secrets backend. Existing values are never replaced.
  - A service is in the inventory if the group with its name has hosts, or if its descriptor places it on every host.
  - Runs once per play, on the controller. Put it at the start of a run, before the first role.
  - Rejects role variables that do not match the roles' declarations. For a site with a C(site.yml), they were already
    validated when that file was read.
  - If an owner has no secrets at all, its hosts are queried first, including those excluded by C(--limit). If any of
    them has older secrets or does not respond, nothing is generated. In all other cases, no host is contacted.
  - Each owner's secrets are created in one transaction. A concurrent run that also writes has to wait.
  - The CA consists of a root (P-384, ten years) and an intermediate (P-256, five years), named after the site and
    stored under the owner C(pki).
    Once the intermediate exists, you can remove C(pki/root_key) from the backend and keep it offline.
attributes:
  check_mode:
    description: Reports which secrets would be created.
    support: full
  diff_mode:
    description: Lists the names of the created secrets. Values are never shown.
    support: full
options:
  extra:
    description:
      - Policies of secrets that no descriptor declares, by owner and name, such as those of the site's own
        applications.
      - A policy has the same keys as C(secrets) in a descriptor, namely C(length), C(alphabet), C(lifetime) and
        C(rotation).
    type: dict
    default: {}
  confirm_data_loss:
    version_added: 0.2.0
    description:
      - Confirms permanent data loss. Use the names from the error message, such as V(secrets/4f6a9c01be27).
    type: list
    elements: str
    default: []
notes:
  - Secrets are stored in Ansible Vault files or, with V(secrets_backend=kv), on the server set in V(secrets_kv).
    V(secrets_backend=site) uses both.
  - The variable V(secrets_dir) sets the directory (default C(secrets) in the inventory directory).
    The vault password is the run's own, or comes from the file or script in the variable
    V(secrets_vault_password_file).
seealso:
  - plugin: holdfast.platform.secret
    plugin_type: lookup
  - module: holdfast.platform.certificate
"""

EXAMPLES = r"""
- name: Create the secrets that are missing
  holdfast.platform.secrets:

- name: Also create the secrets of the site's own applications
  holdfast.platform.secrets:
    extra:
      shop:
        session_key: {length: 32, alphabet: base64, rotation: none}
"""

RETURN = r"""
created:
  description: Sorted names of the secrets that were created or, in check mode, would be created.
  type: list
  elements: str
  returned: always
  sample: [etcd/root, pki/root_key]
"""
