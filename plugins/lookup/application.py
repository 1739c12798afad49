# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the files and packages of an application."""

from __future__ import annotations

DOCUMENTATION = r"""
name: application
short_description: Get the settings, files and packages of an application
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads the application from the service catalog. Only the view V(files) reads secrets.
options:
  _terms:
    description: The application, and one of the views V(spec), V(files), V(units), V(packages), V(logins) and
      V(declared).
    type: list
    elements: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Install the packages
  holdfast.platform.packages:
    names: "{{ lookup('holdfast.platform.application', 'shop', 'packages') }}"
"""

RETURN = r"""
_raw:
  description:
    - One item. V(spec) has the paths, units and ports on a host, and V(files) is for M(holdfast.platform.bundle).
    - V(logins) has the terms for P(holdfast.platform.credentials#lookup), and V(declared) is the application's file.
  type: list
  elements: raw
"""

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._application import environment, layout
from ..plugin_utils._secrets import etcd_login, rotation
from ..plugin_utils._secrets.lookup import SecretsLookup
from ..plugin_utils._services import applications, client_settings, provided
from ..plugin_utils._services.catalogue import Service
from ..plugin_utils._site.problems import InvalidError, Problem


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.application', name, view)`."""

    def find(self, terms: list[Any]) -> list[Any]:
        """Return the view as a single item."""
        name, view = self.exact_terms(terms, 2, "an application and a view")
        service = self.catalogue.service(name)
        if not (application := service.application):
            raise AnsibleError(f"{name} is not an application")
        spec = layout.specification(service, self.catalogue, self.inventory.overrides())
        views: dict[str, Callable[[], Any]] = {
            "spec": lambda: spec,
            "files": lambda: layout.bundle_files(spec, self._environment(application)) | self._claim(service, spec),
            "units": lambda: [*applications.units(application).values(), *filter(None, [spec["proxy"]])],
            "packages": lambda: layout.packages(application),
            "logins": lambda: [
                {"secret": one.secret, "user": one.user}
                | ({"database": one.settings["database"]} if "database" in one.settings else {})
                for one in self._provisions(application).values()
            ],
            "declared": lambda: dict(application),
        }
        if view not in views:
            raise AnsibleError(f"expected one of the views {', '.join(views)}, got {view}")
        return [views[view]()]

    def _claim(self, service: Service, spec: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
        if spec["kind"] != "job":
            return {}
        return layout.claim_files(spec, etcd_login.access(service, self.catalogue, self.inventory, self.read))

    def _provisions(self, application: Mapping[str, Any]) -> dict[str, provided.Provision]:
        """Return what the application needs, by service."""
        provisions = {}
        for number, request in enumerate(application["needs"]):
            provider, key, file = request.partition("/")[0], f"needs[{number}]", application["file"]
            if not self.hosts(provider):
                raise InvalidError([Problem(file, key, request, f"no host runs {provider}", "add it to site.yml")])
            provisions[provider] = provided.resolve(self.catalogue, request, key)
        return provisions

    def _environment(self, application: Mapping[str, Any]) -> dict[str, str]:
        name = application["name"]
        variables = {"SITE_CA": layout.CA, "OTEL_SERVICE_NAME": name}
        if self.hosts("jaeger") and self.hosts("collector"):
            port = self.catalogue.port("collector", "otlp", self.inventory.overrides())
            variables["OTEL_EXPORTER_OTLP_ENDPOINT"] = f"http://127.0.0.1:{port}"
        for provider, provision in self._provisions(application).items():
            service = self.catalogue.service(provider)
            settings = client_settings.read(service, self.catalogue, self.inventory, self._templar, self._loader)
            if account := rotation.credential(provision.user, self.read(provision.secret)):
                settings |= {"username": account.user, "password": str(account.password)}
            variables |= {f"{provider}_{key}".upper(): one for key, one in {**provision.settings, **settings}.items()}
        variables |= {secret.upper(): self.value(f"{name}/{secret}") for secret in application["secrets"]}
        return environment.complete(application, variables)
