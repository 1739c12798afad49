# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Import existing values into the site's secrets backend."""

from __future__ import annotations

from collections.abc import Mapping, MutableMapping
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.vault import is_encrypted

from ..plugin_utils._pki import site_ca
from ..plugin_utils._secrets import importing
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._secrets.model import Policy, Secret, SecretsError, split_path, update
from ..plugin_utils._secrets.store import declared_policies, passwords
from ..plugin_utils._site import limits, problems

ARGUMENTS = {
    "file": {"type": "path", "required": True},
    "replace": {"type": "bool", "default": False},
    "extra": {"type": "dict", "default": {}},
}


class ActionModule(SecretsAction):
    """Action `holdfast.platform.secrets_import`."""

    BYPASS_HOST_LOOP = True  # once per play
    _requires_connection = False
    argument_spec = ARGUMENTS

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Read and validate the file, then import its values."""
        file = Path(arguments["file"])
        policies: dict[str, Policy | None] = {
            f"{owner}/{name}": policy
            for owner, declared in declared_policies(
                self.variables["groups"], problems.plain(arguments["extra"])
            ).items()
            for name, policy in declared.items()
        }
        policies |= {f"{site_ca.OWNER}/{name}": None for name in (*site_ca.ROOT, *site_ca.INTERMEDIATE)}
        values = self._values(file, policies)
        importing.check(values, policies, str(file))
        created, replaced = self._import_values(values, policies, replace=arguments["replace"])
        changes = {"created": created, "replaced": replaced}
        result: dict[str, Any] = {"changed": bool(created or replaced), **changes}
        if file.stat().st_mode & 0o077:
            result["warnings"] = [f"{file}: is readable by other users; remove it, or chmod 600"]
        result["unchanged"] = sorted(values.keys() - {*created, *replaced})
        if result["changed"]:
            after = "".join(f"{path} {change}\n" for change, paths in changes.items() for path in paths)
            result["diff"] = {"before": "", "after": after, "after_header": "secrets imported"}
        return result

    def _values(self, file: Path, policies: Mapping[str, Policy | None]) -> dict[str, str]:
        library = passwords(self.variables, self._templar, self._loader)

        def decrypt(text: str | bytes) -> str:
            try:
                return bytes(library.library(file).decrypt(text)).decode()
            except (AnsibleError, UnicodeDecodeError):
                raise SecretsError(f"{file}: none of the vault passwords decrypts it; nothing was changed") from None

        try:
            data = problems.bytes_of(file, str(file), limits.SECRETS_FILE_BYTES)
            text = decrypt(data) if is_encrypted(data) else problems.decoded(data, str(file))
        except problems.InvalidError as error:
            raise SecretsError(str(error)) from None
        return importing.parse(text, str(file), policies, decrypt)

    def _import_values(
        self, values: Mapping[str, str], policies: Mapping[str, Policy | None], *, replace: bool
    ) -> tuple[list[str], list[str]]:
        """Import the values of all owners, or of none if any is invalid. Returns the created and replaced paths."""
        now = datetime.now(UTC)
        owners: dict[str, dict[str, str]] = {}
        for path, value in values.items():
            owner, name = split_path(path)
            owners.setdefault(owner, {})[name] = value

        def import_owner(owner: str, held: MutableMapping[str, Secret]) -> tuple[list[str], list[str]]:
            outcome = importing.merge_values(held, owner, owners[owner], policies, now)
            if outcome[1] and not replace:
                raise SecretsError(
                    f"{', '.join(outcome[1])}: already set to a different value, which services are using; nothing was "
                    "changed. To replace it with the value from the file, set secrets_import_replace=true"
                )
            if owner == site_ca.OWNER:
                site_ca.fill_authority(dict(held), self.site_name, now)  # verify that the CA's parts match
            return outcome

        outcome = {owner: import_owner(owner, dict(self.store.read(owner))) for owner in sorted(owners)}
        if not self._task.check_mode:  # every owner passed validation
            outcome = {owner: update(self.store, owner, partial(import_owner, owner)) for owner in outcome}
        created = [path for paths, _ in outcome.values() for path in paths]
        replaced = [path for _, paths in outcome.values() for path in paths]
        return created, replaced
