#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: credentials
short_description: Write and test the credential files of a host's applications
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - One call handles all of the host's credentials. Each gets a file that only its owner can read, replaced atomically.
  - Testing requires only Python on the host. The module logs in to every server of the service.
attributes:
  check_mode:
    support: full
    description: Reports which files would change.
  diff_mode:
    support: none
    description: Credentials have no diff.
options:
  state:
    description:
      - V(present) writes the files, and reloads or restarts the running units that read them.
      - V(accepted) fails unless every server accepts every credential, and every unit to notify of a change exists.
      - V(refused) fails unless every server rejects every credential.
    type: str
    choices: [present, accepted, refused]
    default: present
  credentials:
    description: The list returned by the lookup P(holdfast.platform.credentials#lookup).
    type: list
    elements: dict
    required: true
    suboptions:
      secret:
        description: The secret's path in the site's secrets backend, C(owner/name).
        type: str
        required: true
      path:
        description: The file to write. Required with O(state=present).
        type: path
      user:
        description: The user name, as declared in the service that owns the secret. The lookup adds the current suffix.
        type: str
        required: true
      password:
        description: The password. Set by the lookup.
        type: str
        required: true
      owner:
        description: The system user that owns the file.
        type: str
        default: root
      group:
        description: The file's group. Defaults to the owner's name.
        type: str
        default: ""
      content:
        description:
          - A template for the file, with C($user) and C($password). The default is a JSON object with both.
          - With O(credentials[].api_key), the placeholders are C($id), C($api_key) and C($encoded). C($encoded) is
            required.
        type: str
        default: ""
      unit:
        description: The unit to notify of a change. Omit it if the application reads the file for every connection.
        type: str
        default: ""
      effect:
        description: Whether to reload or restart the unit.
        type: str
        choices: [reload, restart]
        default: reload
      api_key:
        description:
          - Elasticsearch only. The file contains an API key instead of the user and password. The user creates the key
            from this host and for this file, which requires the cluster privilege C(manage_own_api_key).
          - A working key is kept, and every run updates its privileges. It is replaced when two thirds of its lifetime
            have passed, its file is missing, or its user changes. A replaced key stays valid for one day, or until its
            user can no longer log in.
        type: dict
        suboptions:
          role_descriptors:
            description: The key's privileges, in Elasticsearch's format. Defaults to all privileges of its user.
            type: dict
            default: {}
          expiration:
            description: The key's lifetime, such as V(90d). By default, the key is valid as long as its user.
            type: str
            default: ""
          name:
            description: The key's name. Set by the lookup.
            type: str
            default: ""
      login:
        description: The service that accepts the credential. Set by the lookup.
        type: dict
        suboptions:
          kind:
            description:
              - The service, such as V(postgresql). V(etcd_token) is the key that signs etcd's authentication tokens.
                V(patroni) is the REST API of the PostgreSQL members.
            type: str
            required: true
          hooks:
            description: The module that brings the login check of this kind, from the service's descriptor.
            type: str
            default: ""
          name:
            description: The name to verify in the server certificates of PostgreSQL, RabbitMQ and Redis.
            type: str
            default: ""
          hosts:
            description: Addresses of all servers, or base URLs for etcd and Patroni.
            type: list
            elements: str
            required: true
          port:
            description: The server port, for PostgreSQL, RabbitMQ and Redis.
            type: int
            default: 0
          ca:
            description: The CA file that verifies the server certificates.
            type: path
            required: true
          certificate:
            description: The client certificate file, which etcd and Patroni require.
            type: path
            default: ""
          key:
            description: The key file of the client certificate.
            type: path
            default: ""
          database:
            description: The database to connect to, for PostgreSQL.
            type: str
            default: ""
          path:
            description: The path to request, for the kinds V(basic) and V(bearer), which are HTTP's schemes.
            type: str
            default: ""
seealso:
  - plugin: holdfast.platform.credentials
    plugin_type: lookup
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Write the application credential files
  holdfast.platform.credentials:
    credentials: "{{ lookup('holdfast.platform.credentials', credentials_files) }}"
  vars:
    credentials_files:
      - secret: postgresql/orders
        database: orders
        path: /etc/orders/database.env
        owner: orders
        content: |
          PGUSER=$user
          PGPASSWORD=$password
        unit: orders.service
"""

RETURN = r"""
paths:
  description: Files that changed or, in check mode, would change.
  type: list
  elements: str
  returned: state is present
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._builtin import SERVICES
from ..module_utils._operations import credentials


def main() -> None:
    module = AnsibleModule(argument_spec=credentials.ARGUMENTS, supports_check_mode=True)
    credentials.execute(module, module.params, SERVICES)


if __name__ == "__main__":
    main()
