# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Certificates and their CA are rotated under load. No connection drops and no operation fails."""

from __future__ import annotations

import json
import re
import subprocess
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from datetime import UTC, datetime, timedelta

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultSecret
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import authority as pki
from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import site_ca
from ansible_collections.holdfast.platform.plugins.plugin_utils._pki.certificate_plan import read_plan
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import declared_certificates
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.vault_files import Passwords, VaultFiles
from tests.chaos.client_errors import assert_no_client_errors
from tests.chaos.ledger import Entry
from tests.chaos.services.postgresql import PostgreSQL
from tests.integration.conftest import ROOT, RunningLab
from tests.rotations import PLAYBOOK, rotate, rotation_options

APP, PKI = "app-c1", "/etc/holdfast/pki"
MEMBERS = ("data-a1", "data-b1", "data-c1")
LIFETIME = (0.5, 4.0)
#: Every TLS port of a member, with the s_client options to start TLS and the service whose certificate it serves.
PORTS = {
    2379: ("", "etcd"),
    2380: ("", "etcd"),
    8008: ("", "postgresql"),
    5432: ("-starttls postgres", "postgresql"),
    6432: ("-starttls postgres", "postgresql"),
}

# Keeps a connection of each kind open while certificates change, and uses it afterward. Runs on a member.
HOLDER = r"""
import http.client, json, socket, ssl, sys, psycopg2
given = json.loads(sys.stdin.readline())
tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
tls.load_cert_chain("/etc/holdfast/pki/etcd/etcd.crt", "/etc/holdfast/pki/etcd/etcd.key")

def probe(connection):
    connection.request("GET", "/health")
    answer = connection.getresponse()
    answer.read()
    return answer.status, connection.sock.fileno()

sql = psycopg2.connect(**given["sql"])
sql.autocommit = True
cursor = sql.cursor()
cursor.execute("SELECT pg_backend_pid()")
etcd = http.client.HTTPSConnection(given["to"], 2379, context=tls, timeout=60)
before = probe(etcd)
patroni = tls.wrap_socket(socket.create_connection((given["to"], 8008), 60), server_hostname=given["to"])
patroni.sendall(b"GET /liveness HTTP/1.0\r\n")  # an unfinished request
print("open", before[0], flush=True)
sys.stdin.readline()
cursor.execute("SELECT 2")
patroni.sendall(b"\r\n")
results = [cursor.fetchone()[0], probe(etcd) == before, patroni.recv(100).decode().split("\r\n")[0]]
print(json.dumps(results), flush=True)
"""


def read_ca_secrets(lab: RunningLab) -> dict[str, Secret]:
    """Return the parts of the CA from the lab's secrets backend."""
    loader = DataLoader()
    loader.set_vault_secrets([("default", VaultSecret((lab.lab.home / "vault-password").read_bytes().strip()))])
    return dict(VaultFiles(lab.lab.home / "secrets", Passwords(loader)).read(site_ca.OWNER))


def age_certificate(lab: RunningLab, host: str, service: str) -> None:
    """Replace a host's certificate with one that has passed two thirds of its lifetime."""
    directory = f"{PKI}/{service}"
    request = lab.run(
        host,
        f"openssl req -new -subj / -key {directory}/{service}.key -config /dev/stdin",
        "[req]\ndistinguished_name=d\n[d]\n",
    )
    plan = read_plan(
        declared_certificates(service),
        hostname=host,
        domain="lab.internal",
        addresses=[lab.address(host)],
        lifetime="90d",
    )
    authority = site_ca.authority_of(read_ca_secrets(lab))
    assert authority
    now = datetime.now(UTC)
    fresh, issuer = x509.load_pem_x509_certificates(pki.sign(request, authority, plan.wanted[service], now).encode())
    builder = x509.CertificateBuilder(
        fresh.issuer,
        fresh.subject,
        fresh.public_key(),
        x509.random_serial_number(),
        now - timedelta(days=61),
        now + timedelta(days=29),
        list(fresh.extensions),
    )
    key = serialization.load_pem_private_key(authority.intermediate.key.encode(), None)
    assert isinstance(key, ec.EllipticCurvePrivateKey)
    old = builder.sign(key, hashes.SHA256())
    chain = b"".join(certificate.public_bytes(serialization.Encoding.PEM) for certificate in (old, issuer))
    lab.run(host, f"cat > {directory}/{service}.crt", chain.decode())


def served_serials(lab: RunningLab) -> dict[tuple[str, int], str]:
    """Return the serial number served on each port of each member, using a handshake from another member."""
    served = {}
    for number, host in enumerate(MEMBERS):
        other = MEMBERS[(number + 1) % len(MEMBERS)]
        tls = f"-CAfile /etc/holdfast/ca.crt -cert {PKI}/etcd/etcd.crt -key {PKI}/etcd/etcd.key -verify_return_error"
        for port, (starttls, _) in PORTS.items():
            command = f"openssl s_client -connect {lab.address(host)}:{port} {starttls} {tls} </dev/null 2>/dev/null"
            served[host, port] = lab.run(other, f"{command} | openssl x509 -noout -serial").strip().lower()
    return served


def installed_serials(lab: RunningLab) -> dict[tuple[str, int], str]:
    """Return the serial number of the certificate on disk for each host and port."""
    return {
        (host, port): lab.run(host, f"openssl x509 -noout -serial -in {PKI}/{service}/{service}.crt").strip().lower()
        for host in MEMBERS
        for port, (_, service) in PORTS.items()
    }


@contextmanager
def open_connections(lab: RunningLab, host: str, to: str) -> Iterator[None]:
    """Keep connections open during the block, and assert that they still work afterward."""
    user, password = lab.credential("postgresql/app_rw")
    sql = {"host": "postgresql.lab.internal", "port": 5000, "dbname": "app", "user": user, "password": password}
    sql |= {"sslmode": "verify-full", "sslrootcert": "/etc/holdfast/ca.crt"}
    argv = ["docker", "exec", "-i", str(lab.containers[host].name), "python3", "-c", HOLDER]
    process = subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    assert process.stdin
    assert process.stdout
    try:
        process.stdin.write(json.dumps({"to": lab.address(to), "sql": sql}) + "\n")
        process.stdin.flush()
        assert process.stdout.readline() == "open 200\n"
        yield
        process.stdin.write("\n")
        process.stdin.flush()
        assert json.loads(process.stdout.readline()) == [2, True, "HTTP/1.0 200 OK"]
    finally:
        process.kill()
        process.wait()


def writing(lab: RunningLab, name: str) -> AbstractContextManager[list[Entry]]:
    """Write from an application that verifies the server and reconnects constantly. No operation may fail."""
    service = PostgreSQL(lab)
    # A delay on a busy machine is not a failure.
    connection = {**service.prepare(APP, name)["connection"], "connect_timeout": 30, "tcp_user_timeout": 30000}
    return assert_no_client_errors(service, {APP: {"connection": connection, "lifetime": LIFETIME}}, name)


def roots(lab: RunningLab) -> set[tuple[str, ...]]:
    """Return the distinct contents of the CA bundles on all hosts. There is one element if all hosts agree."""
    show = (
        'for f in /etc/holdfast/ca.crt /etc/holdfast/pki/*/ca.crt; do if [ -e "$f" ]; then cat "$f"; echo "#"; fi; done'
    )
    bundles = set()
    for host in lab.containers:
        for bundle in lab.run(host, show).split("#")[:-1]:
            bundles.add(tuple(re.findall(r"BEGIN CERTIFICATE-----\n(.+?)-----END", bundle, re.DOTALL)))
    return bundles


def assert_healthy(lab: RunningLab) -> None:
    """Assert that the site is healthy and converged, trusts one root, and has no leftovers from a rotation."""
    verified = lab.play(ROOT / "playbooks/verify.yml")
    assert verified.returncode == 0, verified.stdout[-3000:]
    again = lab.play(ROOT / "playbooks/site.yml", "--check")
    assert again.returncode == 0
    assert " changed " not in again.stdout.partition("\nservice ")[0], again.stdout
    parts = read_ca_secrets(lab)
    assert all(secret.versions() == [secret.current] and secret.journal is None for secret in parts.values())
    body = parts["root_certificate"].current.partition("-----BEGIN CERTIFICATE-----\n")[2].partition("-----END")[0]
    assert roots(lab) == {(body,)}
    assert served_serials(lab) == installed_serials(lab)


def test_due_certificates_are_renewed_without_dropping_connections(lab: RunningLab) -> None:
    for host in MEMBERS:
        for service in ("etcd", "postgresql"):
            age_certificate(lab, host, service)
    before = installed_serials(lab)
    with open_connections(lab, "data-c1", "data-a1"):
        result = lab.make("rotate", "DUE=1")
        assert result.returncode == 0, result.stdout[-3000:]
        after = served_serials(lab)
    assert after == installed_serials(lab)
    assert not set(after.values()) & set(before.values())


def test_ca_rotation_while_application_writes(lab: RunningLab, capsys: pytest.CaptureFixture[str]) -> None:
    before = read_ca_secrets(lab)
    old = before["root_certificate"].current
    with writing(lab, "rotation-ca"):
        started = time.monotonic()
        result = rotate(lab, "pki/ca")
        seconds = time.monotonic() - started
    assert result.returncode == 0, result.stdout[-3000:]
    after = read_ca_secrets(lab)
    assert not {secret.current for secret in before.values()} & {secret.current for secret in after.values()}
    assert_healthy(lab)
    lab.run("data-b1", "cat > /tmp/old.pem", old)
    refused = lab.run(
        "data-b1",
        "openssl s_client -verify_return_error -CAfile /tmp/old.pem -connect data-a1:8008 </dev/null 2>&1 || true",
    )
    assert "verify error" in refused
    with capsys.disabled():
        print(f"\nthe CA rotation took {seconds:.1f} s")


def test_intermediate_rotation_does_not_affect_clients(lab: RunningLab) -> None:
    trusted, before = roots(lab), read_ca_secrets(lab)
    with writing(lab, "rotation-intermediate"):
        result = rotate(lab, "pki/intermediate")
    assert result.returncode == 0, result.stdout[-3000:]
    after = read_ca_secrets(lab)
    assert roots(lab) == trusted
    assert after["root_key"].current == before["root_key"].current
    assert after["intermediate_key"].current != before["intermediate_key"].current
    assert_healthy(lab)


def test_killed_ca_rotation_resumes(lab: RunningLab) -> None:
    before = read_ca_secrets(lab)["root_certificate"].current
    with writing(lab, "rotation-ca-killed"):
        for point in ("Start or restart the member", "Finish switched", "Enter retired"):
            lab.play_and_kill(PLAYBOOK, *rotation_options("pki/ca"), when=point)
        result = rotate(lab, "pki/ca")
        assert result.returncode == 0, result.stdout[-3000:]
    assert read_ca_secrets(lab)["root_certificate"].current != before
    assert_healthy(lab)


@pytest.mark.parametrize("point", ["Enter verified", "Enter drained"])
def test_abort_rolls_back_ca_rotation(lab: RunningLab, point: str) -> None:
    before = read_ca_secrets(lab)
    with writing(lab, "rotation-ca-aborted"):
        lab.play_and_kill(PLAYBOOK, *rotation_options("pki/ca"), when=point)
        result = rotate(lab, "pki/ca", rotate_abort=True)
        assert result.returncode == 0, result.stdout[-3000:]
    after = read_ca_secrets(lab)
    assert all(after[name].current == before[name].current for name in before)
    assert_healthy(lab)


def test_backup_ssh_key_rotation(lab: RunningLab) -> None:
    """The run itself tests the new and the old keys, from every member against every backup store."""
    paths = ["etcd/backup_ssh", "postgresql/backup_ssh"]
    before = [lab.secret(path) for path in paths]
    result = rotate(lab, ",".join(paths))
    assert result.returncode == 0, result.stdout[-3000:]
    assert not set(before) & {lab.secret(path) for path in paths}
