# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of the certificate module: decide which certificates to issue, and sign them."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from ansible import constants as C
from ansible.errors import AnsibleActionFail

from ..plugin_utils._pki import authority as pki
from ..plugin_utils._pki import site_ca
from ..plugin_utils._pki.certificate_plan import Plan, read_plan
from ..plugin_utils._runs import result_cache
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._secrets.store import declared_certificates

ARGUMENTS = {
    "service": {"type": "str", "required": True},
    "directory": {"type": "path"},
    "certificates": {"type": "dict"},
    "effects": {"type": "dict", "default": {}},
    "trust_effects": {"type": "dict", "default": {}},
    "bundle": {"type": "str"},
    "lifetime": {"type": "str", "default": "300d"},
}


class ActionModule(SecretsAction):
    """Action `holdfast.platform.certificate`."""

    argument_spec = ARGUMENTS

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Read the host's certificates, sign those that must be issued, and install them."""
        now = datetime.now(UTC)
        plan = self._plan(arguments)
        authority = site_ca.authority_of(self.store.read(site_ca.OWNER))
        if authority is None and not self._task.check_mode:
            raise AnsibleActionFail(
                "the site has no CA yet; the task holdfast.platform.secrets, "
                "the first in playbooks/site.yml, creates it"
            )
        if authority is not None:
            _check_once(authority, now)
        default = f"/etc/holdfast/pki/{arguments['service']}"
        directory = arguments["directory"] or default
        call = {"service": arguments["service"], "directory": directory}
        payload: dict[str, Any] = {
            "certificates": plan.slots,
            "authority": authority.bundle if authority else None,
            "bundle": arguments["bundle"] or arguments["service"],
            "effects": _effects("effects", arguments["effects"]),
            "trust_effects": _effects("trust_effects", arguments["trust_effects"]),
            "monitored": None if Path(directory) == Path(default) else default,
        }
        observed = result_cache.execute_cached(
            self, f"certificate_{arguments['service']}", {**call, "payload": payload}, self.variables
        )
        trips = observed.pop("round_trips", 1)
        if observed.get("failed"):
            return {**observed, "round_trips": trips}
        reasons, chains = _decide(plan, observed["certificates"], authority, now)
        paths = list(observed["paths"])
        if reasons and not self._task.check_mode:
            payload["chains"] = {name: chains[name] for name in reasons}
            payload["deferred"] = [name for name, reason in reasons.items() if pki.is_renaming(reason)]
            installed = self._execute_module(module_args={**call, "payload": payload}, task_vars=self.variables)
            trips += 1
            if installed.get("failed"):
                return {**installed, "round_trips": trips}
            paths += installed["paths"]
        result: dict[str, Any] = {
            "changed": bool(paths or reasons),
            "paths": sorted(set(paths) | {f"{directory}/{name}.crt" for name in reasons}),
            "round_trips": trips,
            "certificates": {
                name: {
                    "issued": name in reasons,
                    "reason": reasons.get(name, ""),
                    **(pki.facts(chains[name]) if name in chains else {"not_after": "", "serial": ""}),
                }
                for name in plan.slots
            },
        }
        if reasons:
            result["diff"] = {
                "before": "",
                "after": "".join(f"{directory}/{name}.crt: {reason}\n" for name, reason in reasons.items()),
            }
        return result

    def _plan(self, arguments: Mapping[str, Any]) -> Plan:
        """Return the desired certificates, based on the descriptor or the task, and on the host's variables."""
        declared = arguments["certificates"]
        if declared is None:
            declared = declared_certificates(arguments["service"])
        return read_plan(
            declared,
            hostname=str(self.variables["inventory_hostname"]),
            domain=self.setting("site_domain"),
            addresses=[self.setting("address"), self.setting("ansible_host")],
            lifetime=arguments["lifetime"],
        )


def _check_once(authority: pki.Authority, now: datetime) -> None:
    """Check a CA in the first task of a run that uses it, because that takes a TLS handshake. Raises PkiError."""
    digest = hashlib.sha256((authority.roots[0] + authority.intermediate.certificate).encode()).hexdigest()
    checked = Path(C.DEFAULT_LOCAL_TMP, f"holdfast-checked-{digest}")
    if not checked.exists():
        pki.check_authority(authority, now)
        checked.touch()


def _effects(option: str, effects: Mapping[str, Any]) -> Mapping[str, Any]:
    """Validate and return the effects. Raises PkiError."""
    for unit, effect in effects.items():
        if effect not in ("reload", "restart"):
            raise pki.PkiError(f"{option}.{unit}: is {effect!r}, but must be reload or restart")
    return effects


def _decide(
    plan: Plan, seen: Mapping[str, Mapping[str, Any]], authority: pki.Authority | None, now: datetime
) -> tuple[dict[str, str], dict[str, str]]:
    """Return the reason to issue each certificate, and the host's resulting chains, newly signed or kept.

    Without a CA or a CSR (check mode only), a certificate has a reason but no chain.
    """
    reasons: dict[str, str] = {}
    chains: dict[str, str] = {}
    for name, desired in plan.wanted.items():
        request, chain = seen[name]["request"], seen[name]["chain"]
        if authority is None:
            reasons[name] = "the site has no CA yet"
        elif request is None:
            reasons[name] = "the host has no key yet"
        elif reason := pki.needs_issue(chain, pki.request_public_key(request), authority, desired, now):
            reasons[name] = reason
            pki.check_authority(authority, now, desired.names)
            chains[name] = pki.sign(request, authority, desired, now)
        else:
            chains[name] = chain
    return reasons, chains
