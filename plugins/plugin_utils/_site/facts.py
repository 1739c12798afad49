# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prevent the facts that a host reports from overriding the site's settings.

By default, Ansible injects facts as variables that take precedence over the inventory (`inject_facts_as_vars`). Any
module result can contain facts, so root on one host could claim another host's address and obtain its certificate.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from typing import Any

from ansible import constants as C
from ansible.errors import AnsibleError

from .._services.catalogue import load

#: The name prefixes of settings that do not belong to a service.
SETTING_PREFIXES = (
    "address",
    "drain",
    "mirror",
    "recorded",
    "remove",
    "rotate",
    "rotation",
    "secrets",
    "site",
    "tier",
    "zone",
)


@cache
def _setting_pattern() -> re.Pattern[str]:
    prefixes = "|".join((*load(check=False).services, *SETTING_PREFIXES))
    return re.compile(rf"__|(?:{prefixes})(?:_|$)")


def reject_overriding_facts(variables: Mapping[str, Any], host: str = "") -> None:
    """Check that no fact of a host overrides a setting. variables: the host's variables, as Ansible merges them.

    :raises AnsibleError: a fact overrides a setting.
    """
    if not C.INJECT_FACTS_AS_VARS:
        return
    facts = variables.get("ansible_facts") or {}
    overriding = [name for name in facts if _setting_pattern().match(name) and variables.get(name) == facts[name]]
    if overriding:
        raise AnsibleError(
            f"{host or variables.get('inventory_hostname')} reports {', '.join(sorted(overriding))} as facts, which "
            "would override the site's settings. No module does that on its own: someone on that host may be trying to "
            "impersonate another host. Investigate the host, and set `inject_facts_as_vars = false` in ansible.cfg "
            "(section defaults), so that facts do not become variables"
        )
