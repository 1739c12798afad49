# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base class of actions that use the site's secrets."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property
from typing import Any, ClassVar

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from .._pki import site_ca
from .._pki.authority import PkiError
from .._site.problems import InvalidError
from .model import Secret, SecretsError, Store
from .store import declared_policies, open_store, site_secrets


class SecretsAction(ActionBase):  # type: ignore[misc]
    """Validates the arguments, opens the secrets backend on first use, and reports `errors` to the user."""

    argument_spec: ClassVar[dict[str, Any]]
    required_if: ClassVar[Sequence[Any]] = ()
    errors: ClassVar[tuple[type[Exception], ...]] = (SecretsError, InvalidError, PkiError)

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Return the task's result."""
        raise NotImplementedError

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of `perform`. Raises AnsibleActionFail."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _, arguments = self.validate_argument_spec(self.argument_spec, required_if=self.required_if)
        self.variables = task_vars or {}
        try:
            return result | self.perform(arguments)
        except self.errors as error:
            raise AnsibleActionFail(str(error)) from None

    def setting(self, name: str) -> Any:
        """Return a variable of the current host with its templates resolved, or None."""
        return self._templar.template(self.variables.get(name))

    @cached_property
    def site_name(self) -> str:
        """The name that a new CA gets."""
        return str(self.setting("site_name") or "holdfast")

    @cached_property
    def store(self) -> Store:
        """The secrets backend."""
        return open_store(self.variables, self._templar, self._loader)

    def all_secrets(self) -> dict[str, Secret]:
        """Return all of the site's secrets by path."""
        declared = declared_policies(self.variables["groups"], site_secrets(self.variables, self._templar))
        owners = sorted({*declared, site_ca.OWNER})
        return {f"{owner}/{name}": secret for owner in owners for name, secret in self.store.read(owner).items()}

    def required_secret(self, owner: str, name: str) -> Secret | None:
        """Return a secret, or None in check mode if the site does not have it yet. Raises SecretsError."""
        secret = self.store.read(owner).get(name)
        if secret is None and not self._task.check_mode:
            location = self.store.describe(owner)
            raise SecretsError(f"{owner}/{name}: is not in {location}; run holdfast.platform.secrets to generate it")
        return secret
