# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `helm_releases`: expand the add-ons, read the charts, and mask the site's secrets."""

from __future__ import annotations

import base64
import json
from pathlib import Path
from typing import Any

import yaml
from ansible.template import trust_as_template
from ansible.utils.display import Display

from ..module_utils._helm import masking
from ..modules.helm_releases import ARGUMENTS
from ..plugin_utils._artifacts import mirror
from ..plugin_utils._helm import declarations
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._secrets.model import Secret, split_path
from ..plugin_utils._site.inventory import Inventory
from ..plugin_utils._site.problems import Loader, plain

ADDONS = Path(__file__).parents[2] / "roles/kubernetes_apps/templates/_addons"


class ActionModule(SecretsAction):
    """Action `holdfast.platform.helm_releases`."""

    argument_spec = ARGUMENTS

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Run the module once, with all releases."""
        arguments = plain(arguments)
        site = declarations.Site(
            directory=Path(self.setting("site_directory") or self.setting("inventory_dir") or "."),
            cache=mirror.resolve_directory(self.setting("mirror_directory")) / "manifests",
            mirror=arguments["mirror"],
            has=Inventory(self.variables, self._templar).groups_with_hosts().__contains__,
            render=self._render,
        )
        releases = declarations.payload(arguments.pop("releases"), arguments.pop("addons"), site)
        if arguments["rotating"]:
            releases = self._with_rotating_secrets(releases)
            if not releases:
                return {"changed": False, "paths": [], "round_trips": 0}
        result = self._execute_module(module_args=arguments | {"payload": releases}, task_vars=self.variables)
        if result.get("changed") or result.get("failed") or result.get("notes") or result.get("problems"):
            result = masking.mask(result, _forms(list(self.all_secrets().values())))
        for note in result.pop("notes", ()):
            Display().warning(note)
        return dict(result)

    def _render(self, addon: str, options: dict[str, Any]) -> dict[str, Any]:
        """Return the releases that an add-on's template declares."""
        text = trust_as_template((ADDONS / f"{addon}.yml.j2").read_text(encoding="utf-8"))
        templar = self._templar.copy_with_new_env(available_variables={**self.variables, "options": options})
        rendered = templar.template(text, escape_backslashes=False, overrides={"trim_blocks": True})
        releases: dict[str, Any] = yaml.load(str(rendered), Loader=Loader)  # noqa: S506 -- a safe loader
        return releases

    def _with_rotating_secrets(self, releases: list[dict[str, Any]]) -> list[dict[str, Any]]:
        """Return the releases that contain a secret of an owner whose rotation is in progress, such as the CA."""
        secrets = self.all_secrets()
        owners = {split_path(path)[0] for path, secret in secrets.items() if secret.journal}
        forms = _forms([secret for path, secret in secrets.items() if split_path(path)[0] in owners])

        def has_secret(release: dict[str, Any]) -> bool:
            objects = base64.b64decode(release.get("files", {}).get("objects.yaml", ""))
            text = json.dumps(release["values"]) + objects.decode(errors="replace")
            return any(form in text for form in forms)

        return list(filter(has_secret, releases))


def _forms(secrets: list[Secret]) -> list[str]:
    return masking.forms(
        value for one in secrets for value in (one.current, one.previous, one.next, one.retired) if value
    )
