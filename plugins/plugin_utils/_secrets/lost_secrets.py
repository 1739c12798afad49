# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check hosts for an existing site when secrets are missing. New secrets would lock its services out of each other.

A clean checkout in a pipeline, or a wrong `secrets_dir`, looks like a site that was never deployed. Only the hosts can
distinguish the two cases.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any

from ansible import constants as C
from ansible.errors import AnsibleError
from ansible.plugins.loader import connection_loader
from cryptography import x509
from cryptography.hazmat.primitives import hashes

from ...module_utils._cluster.data_loss import Loss
from .._runs import ansible_internals

#: Prints world-readable data from a host: its service directories and trusted roots.
QUERY_COMMAND = (
    "test -e /etc/holdfast || exit 0; cd /etc/holdfast && "
    "{ ls -d -- */ pki/*/; cat ca.crt pki/*/ca.crt; } 2>/dev/null; true"
)


@dataclass(frozen=True)
class HostState:
    """The state of one host. ca: the fingerprint of its trusted root, or empty. silent: why the query failed."""

    ca: str = ""
    services: frozenset[str] = frozenset()
    silent: str = ""


def parse_output(output: str) -> HostState:
    """Parse the output of QUERY_COMMAND."""
    directories, begin, roots = output.partition("-----BEGIN CERTIFICATE-----")
    ca = ""
    if begin:
        try:  # use the first root if a rotation has added a second
            ca = x509.load_pem_x509_certificate((begin + roots).encode()).fingerprint(hashes.SHA256()).hex()[:12]
        except ValueError:
            ca = "unreadable"
    services = {line.rstrip("/").split("/")[-1].replace("-", "_") for line in directories.splitlines()}
    return HostState(ca, frozenset(services | ({"base"} if ca else set())))  # the base role writes ca.crt


def losses(memories: Mapping[str, HostState], missing: Mapping[str, str], ca: str) -> list[Loss]:
    """Return what would be lost by generating new secrets for the missing owners.

    memories: the state of each host. missing: the expected location of each owner's secrets. ca: the site CA's owner.
    """
    location = missing.get(ca) or min(missing.values())
    all_losses = [
        Loss(f"secrets/{host}", f"{location}: missing, and {host}, which may use the missing secrets, {state.silent}")
        for host, state in memories.items()
        if state.silent
    ]
    if ca in missing:
        for fingerprint in sorted({state.ca for state in memories.values()} - {""}):
            hosts = _listed(host for host, state in memories.items() if state.ca == fingerprint)
            description = (
                f"{missing[ca]}: missing, but a CA is installed on {hosts}, so this site is already deployed; a new CA "
                "and new passwords would lock its services out of each other. Restore the secrets from version control "
                "or a backup, or set their location (secrets_dir, secrets_backend)"
            )
            all_losses.append(Loss(f"secrets/{fingerprint}", description))
        return all_losses
    for owner, location in missing.items():
        members = [host for host, state in memories.items() if owner in state.services]
        if members:
            description = (
                f"{location}: missing, but its secrets are in use on {_listed(members)}. Restore it from version "
                "control or a backup"
            )
            all_losses.append(Loss(f"secrets/{memories[members[0]].ca}/{owner}", description))
    return all_losses


def query_hosts(
    hosts: Collection[str], hostvars: Mapping[str, Any], task: Any, play_context: Any
) -> dict[str, HostState]:
    """Query inventory hosts in parallel, including those that `--limit` excludes from the play.

    task, play_context: those of the calling action; they carry the connection options from the command line.
    """
    keywords = {**task.dump_attrs(), "timeout": play_context.timeout, "password": play_context.password}
    del keywords["retries"]  # applies to the task, not to the connection
    connections = {
        host: _connection(host, hostvars[host], keywords, play_context) for host in hosts if host in hostvars
    }

    def query_host(host: str) -> HostState:
        if host not in connections:
            return HostState(silent="is excluded from this run")
        try:
            status, out, _ = connections[host].exec_command(QUERY_COMMAND, sudoable=False)
        except AnsibleError as error:
            return HostState(silent=f"does not respond: {' '.join(str(error).split())}")
        return parse_output(out.decode(errors="replace")) if status == 0 else HostState(silent="cannot be queried")

    with ThreadPoolExecutor(C.DEFAULT_FORKS) as pool:
        return dict(zip(hosts, pool.map(query_host, hosts), strict=True))


def _connection(host: str, variables: Mapping[str, Any], keywords: Mapping[str, Any], play_context: Any) -> Any:
    """Create a connection as Ansible would for a task on the host, without `become`."""
    kind = variables.get("ansible_connection") or keywords["connection"] or C.DEFAULT_TRANSPORT
    context = play_context.copy()
    context.connection, context.remote_addr, context.become = kind, variables.get("ansible_host", host), False
    connection = connection_loader.get(kind, context)
    connection_vars = {
        name: variables[name] for name in ansible_internals.connection_variable_names(connection) if name in variables
    }
    connection.set_options(task_keys=keywords, var_options=connection_vars)
    return connection


def _listed(hosts: Iterable[str]) -> str:
    """List at most three hosts by name."""
    names = list(hosts)
    return ", ".join(names[:3]) + (f" and {len(names) - 3} more" if len(names) > 3 else "")
