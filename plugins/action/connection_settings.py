# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the client connection settings of a service."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property, partial
from typing import Any

from ansible.errors import AnsibleActionFail

from ..plugin_utils._pki import site_ca
from ..plugin_utils._runs import result_file
from ..plugin_utils._secrets import rotation
from ..plugin_utils._secrets.model import Secret, SecretsError, Store
from ..plugin_utils._secrets.store import open_store, read_secret, site_secrets
from ..plugin_utils._services import connection, provided, role_variables
from ..plugin_utils._services.catalogue import Connect, Service
from ..plugin_utils._site.inputs import to_bool
from ..plugin_utils._site.problems import nearest
from ..plugin_utils._status.action import MembersAction

CA = "/etc/holdfast/ca.crt"  # role base


class ActionModule(MembersAction):
    """Action `holdfast.platform.connection_settings`."""

    ARGUMENTS = {  # noqa: RUF012
        "service": {"type": "list", "elements": "str", "required": True},
        "user": {"type": "str", "default": ""},
        "show_password": {"type": "bool", "default": False},
    }

    def perform(self, params: Mapping[str, Any]) -> dict[str, Any]:
        """Return the settings, or write them to the result file."""
        names = self.selected(params["service"])
        if len(names) != 1:
            raise AnsibleActionFail("site_service: specify exactly one service")
        service = self.catalogue.service(names[0])
        connect = service.connect or (Connect([service.health_endpoint.port]) if service.health_endpoint else None)
        if connect is None:
            raise AnsibleActionFail(f"{service.name} has no port for clients: its descriptor has no `connect`")
        hosts = self.inventory.hosts(service.name, self.catalogue)
        ports = {name: self.catalogue.port(service.name, name, self.inventory.overrides()) for name in connect.ports}
        service_name = next((name for item in service.certificates for name in item.names), None)
        domain = self.inventory.setting("site_domain", "")
        ca = site_ca.authority_of(self._store.read(site_ca.OWNER))
        settings = {label: self._variable(service, name) for label, name in connect.settings.items()}
        result = {
            "service": service.name,
            "hosts": hosts,
            "name": f"{service_name}.{domain}" if service_name and domain else None,
            "port": ports[connect.ports[0]],
            "ports": ports,
            "ca_file": CA,
            "ca_certificate": ca.bundle if ca else None,
            "settings": {label: list(item) if isinstance(item, Mapping) else item for label, item in settings.items()},
            **self._account(service, connect, params["user"], show=params["show_password"]),
        }
        result["example"] = connection.example(connect.example, result)
        return result_file.deliver({**result, "lines": connection.lines(result)}, self.variables, self._templar)

    @cached_property
    def _store(self) -> Store:
        return open_store(self.variables, self._templar, self._loader)

    def _variable(self, service: Service, name: str) -> Any:
        """Return the value of a role variable on the service's first member."""
        host = self.inventory.host_names(service.name, self.catalogue)[0]
        value = role_variables.public(service, name, self.inventory.variables_of(host), self._templar, self._loader)
        return provided.merge(self.catalogue, self.inventory, name, value)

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
                f"connect_user: specify the user whose password to show: {', '.join(users) or 'none is declared'}"
            )
        result = {"users": sorted(users), "user": user or None, "secret": None, "password": None}
        if user and (path := users[user].get("secret")):
            account = rotation.credential(user, self._secret(str(path)), own=to_bool(users[user].get("own", False)))
            if account:
                result |= {"user": account.user, "secret": path, "password": account.password if show else None}
        return result

    def _secret(self, path: str) -> Secret:
        extra = partial(site_secrets, self.variables, self._templar)
        try:
            return read_secret(self._store, path, extra, check=bool(self._task.check_mode))
        except SecretsError as error:
            raise AnsibleActionFail(str(error)) from None
