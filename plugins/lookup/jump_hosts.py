# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the site's SSH jump hosts."""

from __future__ import annotations

DOCUMENTATION = r"""
name: jump_hosts
short_description: List the site's SSH jump hosts
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads C(ansible_ssh_common_args), C(ansible_ssh_extra_args) and C(ansible_ssh_args) of all hosts from the inventory,
    so the result is the same on every controller.
options:
  _terms:
    description: This lookup takes no terms.
    type: list
    elements: str
  here:
    description: Query this controller's SSH client instead, which also covers its configuration files and the command
      line of the run.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Show the jump hosts that this run uses
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.jump_hosts', here=true) }}"
"""

RETURN = r"""
_raw:
  description: A single item, the sorted list of jump host names.
  type: list
  elements: list
  sample: [[bastion1]]
"""

import shlex
from collections.abc import Mapping
from functools import partial
from typing import Any

from ansible import constants as C
from ansible.errors import AnsibleError
from ansible.plugins.loader import connection_loader

from ..plugin_utils._services.lookup import SiteLookup
from ..plugin_utils._ssh import jumps

ARGUMENTS = ("ansible_ssh_args", "ansible_ssh_common_args", "ansible_ssh_extra_args")
ADDRESS = "ansible_host"


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.jump_hosts')`."""

    def find(self, terms: list[str]) -> list[list[str]]:
        """Return a list whose only item is the list of names."""
        if terms:
            raise AnsibleError("this lookup takes no terms: it always covers all hosts of the site")
        hosts = self.hosts("site")
        connections = {
            host["name"]: self._connection_variables(self.inventory.variables_of(host["name"])) for host in hosts
        }
        if self.get_option("here"):
            connection_loader.get("ssh", class_only=True)  # registers its options, even if no host uses the plugin
            candidates = jumps.resolve_hops(
                [_connection(name, settings) for name, settings in connections.items()], jumps.effective_config
            )
        else:
            candidates = {
                word
                for settings in connections.values()
                for key in ARGUMENTS
                for word in jumps.candidate_hosts(settings.get(key, ""))
            }
        names = {host["name"]: {host["name"], host["address"], host["fqdn"]} for host in hosts}
        return [[name for name, aliases in names.items() if candidates & (aliases | {connections[name].get(ADDRESS)})]]

    def _connection_variables(self, raw: Mapping[str, Any]) -> dict[str, str]:
        """Return a host's connection variables from the inventory. They may refer to other hosts through `hostvars`."""
        templar = self._templar.copy_with_new_env(available_variables={**self.variables, **raw})
        return {key: str(templar.template(raw[key])) for key in (*ARGUMENTS, ADDRESS) if raw.get(key)}


def _connection(name: str, settings: dict[str, str]) -> list[str]:
    """Return the ssh command line that Ansible would use to connect to a host."""
    option = partial(C.config.get_config_value, plugin_type="connection", plugin_name="ssh", variables=settings)
    arguments = [word for key in ARGUMENTS for word in shlex.split(option(key.removeprefix("ansible_")) or "")]
    return ["ssh", *arguments, settings.get(ADDRESS, name)]
