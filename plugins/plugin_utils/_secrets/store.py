# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Open the site's secrets backend from a run's variables. Shared by the lookups and action plugins."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.inventory.group import Group
from ansible.plugins.vars.host_group_vars import VarsModule
from ansible.template import Templar

from .._pki import site_ca
from .._runs import ansible_internals
from .._services import provided
from .._services.catalogue import SecretPolicy, load
from .._site.duration import format_duration
from .._site.facts import reject_overriding_facts
from .._site.inventory import Inventory
from .._site.problems import InvalidValueError, Problem, plain
from .model import Policy, Secret, SecretsError, Store, check_name, placeholder, split_path
from .shared import SharedStore
from .vault_files import Passwords, VaultFiles

#: Returns the site's own declarations. Only a missing secret needs them, for its placeholder or its error.
Declarations = Callable[[], Mapping[str, Mapping[str, Any]]]

#: The values of the variable `secrets_backend`. `site` combines the other two.
BACKENDS = ("files", "kv", "site")


def open_store(variables: Mapping[str, Any], templar: Any, loader: Any) -> Store:
    """Open the backend that `secrets_backend` selects in a host's variables. Raises SecretsError if misconfigured."""
    reject_overriding_facts(variables)
    store = open_backend(str(templar.template(variables.get("secrets_backend")) or "files"), variables, templar, loader)
    peer = variables.get("site_peer")
    if not (peer and peer["primary"]):
        return store
    primary = PeerSite(peer, loader).store()
    if primary.describe(site_ca.OWNER) == store.describe(site_ca.OWNER):
        raise SecretsError(
            f"{store.describe(site_ca.OWNER)}: belongs to {peer['name']}; give the standby its own secrets_dir or "
            "secrets_kv.path"
        )
    return SharedStore(store, primary, load(check=False))


class PeerSite:
    """The variables that all hosts of the other site of a standby pair have. peer: the variable `site_peer`."""

    def __init__(self, peer: Mapping[str, Any], loader: Any) -> None:
        """Read that site's group_vars/all. Raises AnsibleError."""
        self._variables = common_variables(Path(peer["directory"]), peer["variables"], loader)
        self._templar, self._loader = Templar(loader, variables=self._variables), loader

    def setting(self, name: str, default: Any) -> Any:
        """Return a variable, with its templates resolved."""
        value = self._variables.get(name)
        return default if value is None else self._templar.template(value)

    def store(self) -> Store:
        """Open that site's own backend."""
        return open_store(self._variables, self._templar, self._loader)


def open_backend(backend: str, variables: Mapping[str, Any], templar: Any, loader: Any) -> Store:
    """Open a backend, configured by `secrets_dir` and `secrets_vault_password_file`, or by `secrets_kv`.

    Raises SecretsError if there is neither `secrets_dir` nor an inventory directory, or if `secrets_kv` is invalid.
    """
    if backend not in BACKENDS:
        raise SecretsError(f"secrets_backend: is {backend!r}, but must be one of {', '.join(BACKENDS)}")
    if backend == "files":
        return _open_files(variables, templar, loader)
    # Imported lazily, because they take 0.3 s to load.
    from . import site_vault, vault_kv  # noqa: PLC0415

    site = str(templar.template(variables.get("site_name")) or "site")
    settings = vault_kv.Settings.of(plain(templar.template(variables.get("secrets_kv"))), site)
    if backend == "kv":
        return vault_kv.VaultKV(settings)
    return site_vault.SiteVault(settings, files=_open_files(variables, templar, loader))


def _open_files(variables: Mapping[str, Any], templar: Any, loader: Any) -> VaultFiles:
    directory = templar.template(variables.get("secrets_dir"))
    if not directory:
        directory = beside_site(variables, "secrets")
        if not directory:
            raise SecretsError("secrets_dir: is not set, and this inventory has no directory for secrets; set it")
    path = Path(str(directory)).expanduser()
    # AWX checks out the project there for each job, and deletes it afterward.
    ephemeral = "awx_job_id" in variables and path.absolute().is_relative_to("/runner")
    return VaultFiles(path, passwords(variables, templar, loader), passing=ephemeral)


def beside_site(variables: Mapping[str, Any], name: str) -> Path | None:
    """Return the path of a file or directory next to the site file, or None if the inventory has no directory.

    With several inventories, `inventory_dir` belongs to the first one that lists the host. An existing path wins.
    """
    candidates = [Path(str(variables[key])) / name for key in ("site_directory", "inventory_dir") if variables.get(key)]
    return next((path for path in candidates if path.exists()), candidates[0] if candidates else None)


def passwords(variables: Mapping[str, Any], templar: Any, loader: Any) -> Passwords:
    """Return the run's vault passwords and the one from `secrets_vault_password_file`."""
    file = templar.template(variables.get("secrets_vault_password_file"))
    return Passwords(loader, str(Path(str(file)).expanduser()) if file else None)


def common_variables(directory: Path, variables: Mapping[str, Any], loader: Any) -> dict[str, Any]:
    """Return the variables common to all hosts, for the inventory plugin, which runs before Ansible reads most of them.

    directory: the inventory directory. variables: those that the plugin sets for all hosts; group_vars/all and
    --extra-vars override them. Raises AnsibleError.
    """
    shared = group_vars(directory, "all", loader)
    directories = {"inventory_dir": str(directory), "site_directory": str(directory)}
    return {**directories, **variables, **shared, **ansible_internals.extra_variables(loader)}


def group_vars(directory: Path, group: str, loader: Any) -> dict[str, Any]:
    """Return a group's variables from the `group_vars` next to an inventory. Raises AnsibleError."""
    loaded: dict[str, Any] = VarsModule().get_vars(loader, str(directory), [Group(group)])
    return loaded


def preload(directory: Path, variables: Mapping[str, Any], loader: Any) -> None:
    """Cache every owner's secrets before the workers are forked, so that no worker has to read them.

    The inventory plugin calls this, so errors are ignored: listing the inventory needs no password, and the task that
    needs a secret reports the error. The first two arguments are the same as for `common_variables`.
    """
    with contextlib.suppress(SecretsError, AnsibleError):
        all_variables = common_variables(directory, variables, loader)
        _read_all(open_store(all_variables, Templar(loader, variables=all_variables), loader))
        if peer := variables.get("site_peer"):
            _read_all(PeerSite(peer, loader).store())


def _read_all(store: Store) -> None:
    for owner in store.owners():
        with contextlib.suppress(SecretsError):
            store.read(owner)


def read_value(
    store: Store, path: str, extra: Declarations = dict, *, version: str = "current", check: bool = False
) -> str:
    """Return one version of a secret. In check mode, a missing current value is a placeholder in the declared format.

    Raises SecretsError that names the task or descriptor key that would create the secret.
    """
    secret = read_secret(store, path, extra, check=check and version == "current")
    value = getattr(secret, version)
    if not isinstance(value, str):
        raise SecretsError(f"{path}: has no {version} value in {store.describe(split_path(path)[0])}")
    return value


def read_secret(store: Store, path: str, extra: Declarations = dict, *, check: bool = False) -> Secret:
    """Return a secret with its versions. In check mode, a missing secret has a placeholder in the declared format.

    Raises SecretsError like `read_value`.
    """
    owner, name = split_path(path)
    secret = store.read(owner).get(name)
    if secret is not None:
        return secret
    policy = declared_policy(owner, name, extra())
    if check:
        return Secret(placeholder(f"{owner}/{name}", policy or Policy()), "", policy=policy)
    raise SecretsError(f"{path}: is not in {store.describe(owner)}; {_creation_hint(owner, name, policy)}")


def declared_policy(owner: str, name: str, extra: Mapping[str, Mapping[str, Any]] | None = None) -> Policy | None:
    """Return the policy from the owner's descriptor or the site's declarations, or None for an undeclared secret."""
    service = load(check=False).services.get(owner)
    declared = {secret.name: _policy(secret) for secret in service.secrets} if service else {}
    for key, data in (extra or {}).get(owner, {}).items():
        declared.setdefault(key, Policy.of(data or {}, f"site_secrets.{owner}.{key}"))
    return declared.get(name)


def site_secrets(variables: Mapping[str, Any], templar: Any) -> dict[str, dict[str, Any]]:
    """Return the site's secret declarations (`site_secrets`) and those of requests, as plain strings and numbers."""
    configured = plain(templar.template(variables.get(provided.SECRETS)) or {})
    if "hostvars" not in variables:  # outside a play
        return dict(configured)
    try:
        return dict(provided.merge(load(check=False), Inventory(variables, templar), provided.SECRETS, configured))
    except InvalidValueError as error:
        raise SecretsError(str(Problem("inventory", *error.args))) from None


def declared_policies(
    groups: Mapping[str, Sequence[str]], extra: Mapping[str, Mapping[str, Any]]
) -> dict[str, dict[str, Policy]]:
    """Return the policies that the inventory's services and the site declare, as {owner: {name: policy}}.

    groups: the inventory's groups with their hosts; empty groups are ignored. extra: the site's raw declarations.
    """
    catalogue = load(check=False)
    declared: dict[str, dict[str, Policy]] = {}
    placed = catalogue.site_services(name for name, hosts in groups.items() if hosts)
    for secret in catalogue.secrets_of(service.name for service in placed):
        declared.setdefault(secret.owner, {})[secret.name] = _policy(secret)
    for owner, policies in extra.items():
        check_name("an owner of secrets", owner)
        for name, data in _mapping(policies, f"site_secrets.{owner}").items():
            where = f"site_secrets.{owner}.{check_name('a secret', name)}"
            if name in declared.get(owner, {}):
                raise SecretsError(f"{where}: roles/{owner}/meta/service.yml already declares it; remove this entry")
            declared.setdefault(owner, {})[name] = Policy.of(_mapping(data or {}, where), where)
    return declared


def declared_certificates(service: str) -> dict[str, dict[str, Any]]:
    """Return the certificates in a service's descriptor, by name, in the format of the task option."""
    return {
        certificate.name: {
            "owner": certificate.owner,
            "group": certificate.group,
            "usage": list(certificate.usage),
            "names": list(certificate.names),
        }
        for certificate in load(check=False).certificates_of(service)
    }


def _mapping(value: Any, where: str) -> Mapping[str, Any]:
    if not isinstance(value, Mapping):
        raise SecretsError(f"{where}: must be a mapping")
    return value


def _policy(secret: SecretPolicy) -> Policy:
    lifetime = format_duration(secret.lifetime) if secret.lifetime else None
    return Policy(secret.length, secret.alphabet, lifetime, secret.rotation, secret.kind)


def _creation_hint(owner: str, name: str, policy: Policy | None) -> str:
    """Explain which task creates a missing secret, or how to declare the secret."""
    step = "the task holdfast.platform.secrets, the first in playbooks/site.yml,"
    if owner == "pki":
        return f"{step} creates the site's CA"
    if policy is not None:
        return f"{step} creates it"
    return (
        f"it is not declared: add {owner}.{name} to site_secrets, or secrets.{name} to roles/{owner}/meta/service.yml; "
        f"then {step} creates it"
    )
