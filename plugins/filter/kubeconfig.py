# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filter that issues a kubeconfig for a Kubernetes user."""

from __future__ import annotations

DOCUMENTATION = r"""
name: kubeconfig
short_description: Issue a kubeconfig for a Kubernetes user
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Generates a private key, signs a client certificate for a user, and returns both in a kubeconfig. No host is
    contacted.
  - Kubernetes cannot revoke the certificate. It is valid for at most 30 days.
positional: user, servers, groups, life
options:
  _input:
    description: The cluster's CAs, each as one string with its certificate and private key. The first CA signs.
    type: list
    elements: str
    required: true
  user:
    description: User name that API servers authenticate the holder as.
    type: str
    required: true
  servers:
    description: API server URLs by context name. The first one is the current context.
    type: dict
    required: true
  groups:
    description: Groups that the user belongs to.
    type: list
    elements: str
    default: []
  life:
    description: Lifetime of the certificate, such as V(12h).
    type: str
    default: 12h
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Issue a 12-hour kubeconfig for Anna
  ansible.builtin.copy:
    content: "{{ authorities | holdfast.platform.kubeconfig('anna', servers, ['developers']) }}"
    dest: /root/anna.kubeconfig
    mode: "0600"
  diff: false
  vars:
    authorities: "{{ query('holdfast.platform.secret', 'kubernetes/ca', version='accepted') }}"
    servers: {north: "https://192.0.2.11:6443"}
"""

RETURN = r"""
_value:
  description: Content of the kubeconfig file.
  type: str
"""

import json
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import authority
from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import kubeconfig as rules
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.duration import parse_duration


def kubeconfig(
    authorities: Sequence[str], user: str, servers: Mapping[str, str], groups: Sequence[str] = (), life: str = "12h"
) -> str:
    """Return the content of the kubeconfig file. Raises AnsibleFilterError."""
    try:
        person = rules.User(user, groups, parse_duration(life))
        config = rules.build_kubeconfig(authorities, person, servers, datetime.now(UTC))
    except (authority.PkiError, ValueError) as error:
        raise AnsibleFilterError(f"kubeconfig: {error}") from error
    return json.dumps(config, indent=2) + "\n"


class FilterModule:
    """Ansible filter plugin entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"kubeconfig": kubeconfig}
