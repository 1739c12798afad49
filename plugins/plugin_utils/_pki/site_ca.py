# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The site CA in the secrets backend: four secrets of the owner `pki`, which are rotated together."""

from __future__ import annotations

from collections.abc import Mapping, MutableMapping
from dataclasses import astuple, replace
from datetime import datetime

from .._secrets.model import Policy, Secret, split_path, stamp
from .authority import Authority, Pair, PkiError, check_authority, make_intermediate, make_root

OWNER = "pki"
ROOT = ("root_certificate", "root_key")
INTERMEDIATE = ("intermediate_certificate", "intermediate_key")
POLICY = Policy(kind="pem", rotation="dual")

#: The names that an operator uses to rotate the CA, and the parts that each replaces in a single write. A new
#: intermediate under the same root needs no change in clients that trust the root.
ROTATIONS = {"pki/ca": (*ROOT, *INTERMEDIATE), "pki/intermediate": INTERMEDIATE}


def fill_authority(held: MutableMapping[str, Secret], site: str, now: datetime) -> list[str]:
    """Generate the missing parts of the CA, check that it can sign, and return the generated names.

    An offline root key is not needed as long as the intermediate exists.
    Raises PkiError if the existing parts do not match, or if the root key is needed.
    """
    created: list[str] = []

    def keep(names: tuple[str, str], pair: Pair) -> None:
        for name, value in zip(names, astuple(pair), strict=True):
            held[name] = Secret(current=value, created=stamp(now))
            created.append(name)

    if not held.keys() & {*ROOT, *INTERMEDIATE}:
        keep(ROOT, make_root(site, now))
    if ROOT[0] not in held:
        raise PkiError(
            "pki/root_certificate: is missing, but other parts of the CA exist; restore it from a backup "
            "(no host would trust a new root)"
        )
    if not held.keys() >= set(INTERMEDIATE):
        if ROOT[1] not in held:
            raise PkiError(
                "pki/root_key: is offline, but is needed to create the intermediate; put the key back for one run "
                "(ansible-vault edit), then remove it again"
            )
        keep(INTERMEDIATE, make_intermediate(site, Pair(*(held[name].current for name in ROOT)), now))
    authority = authority_of(held)
    if authority is None:
        raise PkiError("pki: the CA is incomplete")
    check_authority(authority, now)
    for name in held.keys() & {*ROOT, *INTERMEDIATE}:
        held[name] = replace(held[name], policy=POLICY)
    return sorted(created)


def authority_of(held: Mapping[str, Secret], version: str = "current") -> Authority | None:
    """Return a version of the CA, or None if it does not exist. Only a rotation has versions other than `current`.

    If only the intermediate is rotated, its root is the current one. The trusted roots are the intermediate's issuer,
    followed by the roots of all other versions that hosts must accept.
    """
    if not held.keys() >= {ROOT[0], *INTERMEDIATE}:
        return None
    parts = {name: getattr(held[name], version) for name in (ROOT[0], *INTERMEDIATE)}
    if parts[INTERMEDIATE[0]] is None or parts[INTERMEDIATE[1]] is None:
        return None
    root = parts[ROOT[0]] or held[ROOT[0]].current
    accepted = [root, *(certificate for certificate in held[ROOT[0]].accepted() if certificate != root)]
    return Authority(Pair(*(str(parts[name]) for name in INTERMEDIATE)), tuple(accepted))


def expand_path(held: Mapping[str, Secret], path: str) -> list[str]:
    """Expand a name in ROTATIONS to the paths of the CA's parts, and return any other path unchanged.

    held: all of the site's secrets by path. An offline root key is not included in the result.
    """
    if path not in ROTATIONS or not any(name.startswith(f"{OWNER}/") for name in held):
        return [path]
    named = [f"{OWNER}/{name}" for name in ROTATIONS[path] if f"{OWNER}/{name}" in held]
    parts = [f"{OWNER}/{name}" for name in ROTATIONS["pki/ca"]]
    in_progress = [part for part in parts if part in held and held[part].journal is not None]
    if in_progress and in_progress != named:
        raise PkiError(f"{path}: a rotation of {', '.join(in_progress)} is in progress; finish or abort it first")
    return named


def new_values(held: Mapping[str, Secret], paths: list[str], site: str, now: datetime) -> dict[str, str]:
    """Return the new values for a CA rotation, for each of the paths that `expand_path` returned.

    held: all of the site's secrets by path. To rotate a user-provided CA, the operator stores `next` values, either for
    all parts or for none. Raises PkiError if a required key is offline or the parts do not match.
    """
    held = {split_path(path)[1]: secret for path, secret in held.items() if split_path(path)[0] == OWNER}
    names = [split_path(path)[1] for path in paths]
    provided = {name: str(held[name].next) for name in names if held[name].next is not None}
    new_root = ROOT[0] in names
    if provided:
        if missing := [name for name in names if name not in provided]:
            raise PkiError(f"pki/{missing[0]}.next: is missing, but is set for {', '.join(provided)}; set all or none")
        values = provided
    elif ROOT[1] not in held and new_root:
        raise PkiError(
            "pki/root_key: is offline, so the rotation could not be rolled back; put it back for this rotation "
            "(ansible-vault edit), or use the placeholder `gone` if the key is lost. To use your own CA, add "
            "its parts as `next` alongside the old ones"
        )
    elif ROOT[1] not in held:
        raise PkiError(
            "pki/root_key: is offline, but is needed to sign the new intermediate; put it back for one run "
            "(ansible-vault edit), then remove it again"
        )
    else:
        root = make_root(site, now) if new_root else Pair(*(held[name].current for name in ROOT))
        parts = dict(zip(ROOT + INTERMEDIATE, astuple(root) + astuple(make_intermediate(site, root, now)), strict=True))
        values = {name: value for name, value in parts.items() if name in names}
    prepared = {name: replace(held[name], next=value) for name, value in values.items()}
    candidate = authority_of({**held, **prepared}, "next")
    if candidate is None:
        raise PkiError("pki: the new CA is incomplete")
    check_authority(candidate, now)
    return {f"{OWNER}/{name}": value for name, value in values.items()}
