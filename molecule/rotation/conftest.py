# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients that write during a rotation, and credential checks that are independent of Holdfast's own code."""

from __future__ import annotations

import base64
from contextlib import AbstractContextManager
from dataclasses import dataclass
from functools import cached_property
from typing import Any

import pytest

from tests.chaos.client_errors import assert_no_client_errors
from tests.chaos.ledger import Entry
from tests.chaos.services.postgresql import PostgreSQL
from tests.integration.conftest import RunningLab
from tests.rotations import WRITERS, Rotations

MEMBERS = ("data-a1", "data-b1", "data-c1")
FILE = "/etc/app/database.json"
RATE = 50.0  # operations per second, per client
APP = "postgresql/app_rw"
#: Internal service secrets: each one's user, and whether it alternates between two users.
INTERNAL = {
    "postgresql/superuser": ("postgres", False),
    "postgresql/replication": ("replicator", True),
    "postgresql/rewind": ("rewind", False),
    "postgresql/pgbouncer": ("pgbouncer", True),
    "postgresql/patroni": ("patroni", False),
    "postgresql/etcd": ("postgresql", True),
    "etcd/root": ("root", True),
}
ALL_SECRETS = (*INTERNAL, APP)
#: Connection settings to omit: clients read credentials from a file, and use no timeouts as the machine may be busy.
OMITTED_SETTINGS = ("user", "password", "connect_timeout", "tcp_user_timeout")
PKI = "/etc/holdfast/pki/postgresql/postgresql"
TLS = f"-CAfile /etc/holdfast/ca.crt -cert {PKI}.crt -cert_chain {PKI}.crt -key {PKI}.key"

Credentials = dict[str, tuple[str, str]]


@dataclass
class Rotation(Rotations):
    """Rotations while PostgreSQL clients write."""

    @cached_property
    def service(self) -> PostgreSQL:
        return PostgreSQL(self.lab)

    def current_credentials(self, *secrets: str) -> Credentials:
        """Return the current user and password of each secret."""
        entries = [
            {"secret": path, "user": INTERNAL[path][0], "own": True, "login": {}}
            if path in INTERNAL
            else {"secret": path}
            for path in secrets
        ]
        resolved = self.lab.evaluate(f"lookup('holdfast.platform.credentials', {entries})")
        return {
            path: (str(entry["user"]), str(entry["password"])) for path, entry in zip(secrets, resolved, strict=True)
        }

    def can_log_in(self, host: str, secret: str, user: str, password: str) -> bool:
        """Return whether a service accepts the credential from a host, using the service's own client."""
        if secret.endswith("/etcd") or secret.startswith("etcd/"):
            files = "--cacert={0}/ca.crt --cert={0}/etcd.crt --key={0}/etcd.key".format("/etc/holdfast/pki/etcd")
            command = f"ETCDCTL_USER=$(cat) etcdctl {files} --endpoints=https://{host}:2379 get /holdfast/postgresql/x"
            output = self.lab.run(host, f"{command} 2>&1; echo status $?", f"{user}:{password}")
            return self.is_success(output, "status 0", "authentication failed")
        if secret == "postgresql/patroni":
            login = base64.b64encode(f"{user}:{password}".encode()).decode()
            request = f"PATCH /config HTTP/1.0\r\nAuthorization: Basic {login}\r\nContent-Length: 2\r\n\r\n{{}}"
            command = f"(cat; sleep 1) | openssl s_client -quiet {TLS} -connect {host}:8008 2>/dev/null"
            return self.is_success(self.lab.run(host, command, request, check=False), " 400 ", " 401 ")
        # Applications reach the leader through the pooler. It rejects internal users, so these connect to the member.
        port, database = ("5000", "app") if secret == APP else ("5432", "postgres")
        where = f"host=postgresql.lab.internal hostaddr={self.lab.address(host)}"
        target = f"{where} port={port} dbname={database} user={user} sslmode=require connect_timeout=10"
        command = f"PGPASSWORD=$(cat) psql -XAtq '{target}' -c 'SELECT 1' 2>&1"
        refusals = ("authentication failed", "not permitted to log in", "no such user")
        return self.is_success(self.lab.run(host, command, password, check=False), "1\n", *refusals)

    @staticmethod
    def is_success(output: str, success: str, *failures: str) -> bool:
        if success in output:
            return True
        assert any(word in output for word in failures), output
        return False

    def assert_rotated(self, before: Credentials, after: Credentials) -> None:
        """Assert from every member that the old credentials are rejected and the new ones are accepted."""
        for secret, old in before.items():
            assert old[1] != after[secret][1], f"{secret} still has its old value"
            alternates = secret == APP or INTERNAL[secret][1]
            assert (old[0] != after[secret][0]) is alternates, f"{secret}: {after[secret][0]}"
            for host in MEMBERS:
                assert self.can_log_in(host, secret, *after[secret]), f"{secret} on {host}"
                assert not self.can_log_in(host, secret, *old), f"the old value of {secret} is accepted on {host}"

    def state(self) -> dict[str, Any]:
        """Return all state that a rotation could leave behind, except for the secret values."""
        roles = "SELECT rolname, rolcanlogin, rolreplication, rolsuper FROM pg_roles WHERE rolname !~ '^pg_' ORDER BY 1"
        etcd = "set -a; . /etc/holdfast/etcd/etcdctl.env; etcdctl user list; etcdctl role list"
        files = "stat -c '%n %a %U %G' /etc/patroni/config.yml /etc/pgbouncer/* /etc/holdfast/etcd/* | sort"
        assert not self.is_in_progress()
        return {
            "roles": self.service.sql(self.service.leader(), roles),
            "etcd": self.lab.run(MEMBERS[0], etcd),
            "files": [self.lab.run(host, files) for host in MEMBERS],
            "now": {path: user for path, (user, _) in self.current_credentials(*ALL_SECRETS).items()},
        }

    def clients(self, name: str) -> AbstractContextManager[list[Entry]]:
        """Write continuously from two hosts with their credential files, then assert that no operation failed."""
        clients = {}
        for host, lifetime in WRITERS.items():
            settings = self.service.prepare(host, name)["connection"]
            connection = {key: value for key, value in settings.items() if key not in OMITTED_SETTINGS}
            clients[host] = {"connection": connection, "credentials": FILE, "lifetime": lifetime}
        return assert_no_client_errors(self.service, clients, name, RATE)


@pytest.fixture(scope="session")
def rotation(lab: RunningLab) -> Rotation:
    """A rotation driver, with both writer hosts prepared."""
    rotation = Rotation(lab, {"secret": APP, "database": "app", "path": FILE})
    rotation.prepare()
    return rotation
