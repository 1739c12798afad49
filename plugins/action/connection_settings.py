# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the settings with which a client connects to a service."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleActionFail

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import site_ca
from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import result_file
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import rotation
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import open_store, reader
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import connection, role_variables
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Connect, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import truth
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import nearest
from ansible_collections.holdfast.platform.plugins.plugin_utils._status.action import MembersAction

CA = "/etc/holdfast/ca.crt"  # role base


class ActionModule(MembersAction):
    """Action `holdfast.platform.connection_settings`."""

    ARGUMENTS = {  # noqa: RUF012
        "service": {"type": "list", "elements": "str", "required": True},
        "user": {"type": "str", "default": ""},
        "show_password": {"type": "bool", "default": False},
    }

    def perform(self, given: Mapping[str, Any]) -> dict[str, Any]:
        """Return the settings, or write them to the result file."""
        names = self.selected(given["service"])
        if len(names) != 1:
            raise AnsibleActionFail("site_service: name exactly one service")
        service = self.catalogue.service(names[0])
        connect = service.connect or (Connect([service.entrance.port]) if service.entrance else None)
        if connect is None:
            raise AnsibleActionFail(f"{service.name} has no port for clients: its descriptor has no `connect`")
        hosts = self.inventory.hosts(service.name, self.catalogue)
        ports = {name: self.catalogue.port(service.name, name, self.inventory.overrides()) for name in connect.ports}
        shared = next((name for one in service.certificates for name in one.names), None)
        domain = self.inventory.setting("site_domain", "")
        authority = site_ca.authority_of(open_store(self.variables, self._templar, self._loader).read(site_ca.OWNER))
        settings = {label: self._variable(service, name) for label, name in connect.settings.items()}
        found = {
            "service": service.name,
            "hosts": hosts,
            "name": f"{shared}.{domain}" if shared and domain else None,
            "port": ports[connect.ports[0]],
            "ports": ports,
            "ca_file": CA,
            "ca_certificate": authority.bundle if authority else None,
            "settings": {label: list(one) if isinstance(one, Mapping) else one for label, one in settings.items()},
            **self._account(service, connect, given["user"], show=given["show_password"]),
        }
        found["example"] = connection.example(connect.example, found)
        return result_file.deliver({**found, "lines": connection.lines(found)}, self.variables, self._templar)

    def _variable(self, service: Service, name: str) -> Any:
        """Return a role variable as the service's first member has it."""
        host = self.inventory.carriers(service.name, self.catalogue)[0]
        return role_variables.public(service, name, self.inventory.variables_of(host), self._templar, self._loader)

    def _account(self, service: Service, connect: Connect, user: str, *, show: bool) -> dict[str, Any]:
        declared = self._variable(service, connect.users) if connect.users else {}
        users = {
            name: entry or {} for name, entry in (declared or {}).items() if (entry or {}).get("state") != "absent"
        }
        if connect.user:
            users[connect.user] = {"secret": service.path(connect.secret), "own": True}
        if user and user not in users:
            raise AnsibleActionFail(f"connect_user: {service.name} has no user {user}; {nearest(user, users)}")
        user = user or connect.user or (next(iter(users)) if len(users) == 1 else "")
        if show and not user:
            raise AnsibleActionFail(
                f"connect_user: name the user whose password to show: {', '.join(users) or 'none is declared'}"
            )
        found = {"users": sorted(users), "user": user or None, "secret": None, "password": None}
        if user and (path := users[user].get("secret")):
            with reader(self.variables, self._templar, self._loader) as read:
                account = rotation.credential(user, read(str(path)), own=truth(users[user].get("own", False)))
            if account:
                found |= {"user": account.user, "secret": path, "password": account.password if show else None}
        return found
