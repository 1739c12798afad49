# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate the plays of an operation, one for each service in the catalog."""

from __future__ import annotations

DOCUMENTATION = r"""
name: plays
short_description: A playbook with one play for each service that supports an operation
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Writes the plays in catalog order to the run's temporary directory, and returns the path of the file.
  - A service is therefore part of every playbook as soon as its role exists.
  - If the extra variable C(site_service) or C(--tags) selects services, only their plays are included.
options:
  _terms:
    description: An operation, such as V(main) or V(backup), or V(restore_site) or V(refresh).
    type: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Deploy every service
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'main') }}"
"""

RETURN = r"""
_raw:
  description: The path of the playbook.
  type: list
  elements: path
"""

from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase
from ansible.utils.display import Display

from ..plugin_utils._runs import ansible_internals, change_watcher, warm
from ..plugin_utils._services import catalogue, plays
from ..plugin_utils._site.inputs import to_bool
from ..plugin_utils._site.inventory import PLAN
from ..plugin_utils._site.problems import InvalidError


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.plays', operation)`."""

    def run(self, terms: list[str], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[str]:  # noqa: ARG002
        """Write the playbook and return its path. Ansible reads playbooks before any task runs."""
        (operation,) = terms
        ansible_internals.check_version()
        warm.up()
        all_groups = (variables or {}).get("groups", {})
        # If a controller omitted a whole pool, the site may have a service whose group is empty.
        partial = PLAN in all_groups and any(name.startswith("pool_") and not all_groups[name] for name in all_groups)
        groups = [name for name, hosts in all_groups.items() if hosts or partial]
        tags = context.CLIARGS.get("tags", ())
        try:
            services = catalogue.load()
            selected = plays.selected(
                self._templar.template((variables or {}).get("site_service")), services, operation
            )
            if operation == "restore_site":
                text = plays.restore_site_text(services, groups, plan_only=self._plan_only(variables or {}))
            elif operation in ("failover", "refresh"):
                plan_only = self._plan_only(variables or {})
                confirmed = self._flag(variables or {}, "site_plan_confirmed") and not plan_only
                text = plays.standby_text(
                    operation, services, groups, selected, plan_only=plan_only, confirmed=confirmed
                )
            else:
                text = plays.text(operation, services, tags, groups, selected)
        except InvalidError as error:
            raise AnsibleError(str(error)) from None
        if (
            operation in plays.EXPLICIT_OPERATIONS
            and not selected
            and set(tags) <= {"all"}
            and not context.CLIARGS.get("syntax")
        ):
            Display().warning(f"no service is selected, so {operation} does nothing; add -e site_service=NAME")
        if operation in ("main", "restore_site"):
            plays.DEPLOYED.update(selected or services.services)
        path = Path(constants.DEFAULT_LOCAL_TMP, f"{operation}.yml")
        path.write_text(text, encoding="utf-8")
        change_watcher.install(path.parent)
        return [str(path)]

    def _plan_only(self, variables: dict[str, Any]) -> bool:
        return self._flag(variables, "site_plan_only") or bool(context.CLIARGS.get("check"))

    def _flag(self, variables: dict[str, Any], name: str) -> bool:
        return to_bool(self._templar.template(variables.get(name, False)))
