# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the hosts that others are reached through."""

from __future__ import annotations

DOCUMENTATION = r"""
name: jump_hosts
short_description: Hosts of the site that others are reached through by SSH
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads C(ansible_ssh_common_args), C(ansible_ssh_extra_args) and C(ansible_ssh_args) of all hosts, as the inventory
    has them, so that the answer is the same on each controller.
options:
  _terms:
    description: Nothing.
    type: list
    elements: str
  here:
    description: Ask this controller's own SSH instead, which knows its files and the command line of the run, too.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Show the hosts that this run comes through
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.jump_hosts', here=true) }}"
"""

RETURN = r"""
_raw:
  description: One item, the sorted list of their names.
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
from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError
from ansible_collections.holdfast.platform.plugins.plugin_utils._ssh import jumps

ARGUMENTS = ("ansible_ssh_args", "ansible_ssh_common_args", "ansible_ssh_extra_args")
ADDRESS = "ansible_host"


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.jump_hosts')`."""

    def run(self, terms: list[str], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[list[str]]:
        """Return a list that holds the list of names."""
        self.set_options(var_options=variables, direct=kwargs)
        variables = variables or {}
        if terms:
            raise AnsibleError("give no terms: the hosts are those of the whole site")
        try:
            inventory = Inventory(variables, self._templar)
            hosts = inventory.hosts("site", catalogue.load(check=False))
        except InvalidError as error:
            raise AnsibleError(str(error)) from error
        own = {host["name"]: self._own(inventory.variables_of(host["name"]), variables) for host in hosts}
        if self.get_option("here"):
            connection_loader.get("ssh", class_only=True)  # makes its options known, also where no host uses it
            found = jumps.way([_connection(name, given) for name, given in own.items()], jumps.effective)
        else:
            found = {word for given in own.values() for key in ARGUMENTS for word in jumps.named(given.get(key, ""))}
        names = {host["name"]: {host["name"], host["address"], host["fqdn"]} for host in hosts}
        return [[name for name, known in names.items() if found & (known | {own[name].get(ADDRESS)})]]

    def _own(self, raw: Mapping[str, Any], variables: dict[str, Any]) -> dict[str, str]:
        """What the inventory says of the connection to a host; it may name other hosts by `hostvars`."""
        templar = self._templar.copy_with_new_env(available_variables={**variables, **raw})
        return {key: str(templar.template(raw[key])) for key in (*ARGUMENTS, ADDRESS) if raw.get(key)}


def _connection(name: str, given: dict[str, str]) -> list[str]:
    """The arguments with which Ansible would reach a host."""
    option = partial(C.config.get_config_value, plugin_type="connection", plugin_name="ssh", variables=given)
    arguments = [word for key in ARGUMENTS for word in shlex.split(option(key.removeprefix("ansible_")) or "")]
    return ["ssh", *arguments, given.get(ADDRESS, name)]
