# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""CA trust checks. They run against local TLS servers, because they depend on real TLS behavior."""

from __future__ import annotations

import contextlib
import socket
import ssl
import threading
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._certificate.trust import (
    Port,
    TrustCheck,
    check,
    handshake,
)
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.login import offers_tls
from ansible_collections.holdfast.platform.plugins.plugin_utils._pki.authority import (
    Pair,
    make_intermediate,
    make_root,
    probe,
)

NOW = datetime.now(UTC)
NAMES = ("db1.lab.internal", "127.0.0.1")


class Ca:
    def __init__(self) -> None:
        self.root = make_root("lab", NOW)
        self.intermediate = make_intermediate("lab", self.root, NOW)
        self.leaf = leaf(self.intermediate)


def leaf(issuer: Pair) -> str:
    return probe(issuer, NAMES, NOW, timedelta(hours=1))


OLD, NEW, OTHER = Ca(), Ca(), Ca()


@contextlib.contextmanager
def serving(directory: Path, chain: str, roots: str | None, *, postgresql: bool = False) -> Iterator[Port]:
    """Run a TLS server with this chain. If roots are given, it requires a client certificate."""
    file = directory / "served.pem"
    file.write_text(chain)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(file)
    if roots is not None:
        context.verify_mode = ssl.CERT_REQUIRED
        context.load_verify_locations(cadata=roots)
    listener = socket.create_server(("127.0.0.1", 0))

    def serve() -> None:
        while True:
            try:
                plain, _ = listener.accept()
            except OSError:
                return
            with contextlib.suppress(OSError), plain:
                plain.settimeout(5)
                if postgresql:
                    assert plain.recv(8) == bytes.fromhex("0000000804d2162f")
                    plain.sendall(b"S")
                with context.wrap_socket(plain, server_side=True) as stream:
                    stream.recv(1)

    thread = threading.Thread(target=serve, daemon=True)
    thread.start()
    try:
        yield Port("db/server", "127.0.0.1", listener.getsockname()[1], offers_tls)
    finally:
        listener.shutdown(socket.SHUT_RDWR)
        listener.close()
        thread.join()


def question(port: Port, probed: Ca, current_ca: Ca) -> TrustCheck:
    probes = {"probe": probed.leaf, "current": current_ca.leaf, "stranger": OTHER.leaf}
    return TrustCheck((port,), probes, current_ca.intermediate.certificate)


def host(directory: Path, roots: str, chain: str) -> Path:
    """Write a host's CA and certificate files."""
    (directory / "pki/db").mkdir(parents=True)
    for file in ("ca.crt", "pki/db/ca.crt"):
        (directory / file).write_text(roots)
    (directory / "pki/db/db.crt").write_text(chain)
    return directory


BOTH_ROOTS = OLD.root.certificate + NEW.root.certificate


@pytest.mark.parametrize("postgresql", [False, True])
def test_trust_checks_report_each_phase_of_a_ca_rotation(tmp_path: Path, postgresql: bool) -> None:
    base = host(tmp_path / "etc", OLD.root.certificate, OLD.leaf)
    with serving(tmp_path, OLD.leaf, OLD.root.certificate, postgresql=postgresql) as port:
        problems = check("accepted", question(port, NEW, OLD), 0, base)
        assert [problem.partition(":")[0] for problem in problems] == [
            f"{base}/ca.crt",
            f"{base}/pki/db/ca.crt",
            "db/server",
        ]
        assert f"delete {base}/pki/db if that service was removed from this host" in problems[1]
        problems = check("served", question(port, NEW, NEW), 0, base)
        assert [problem.partition(":")[0] for problem in problems] == [f"{base}/pki/db/db.crt", "db/server"]
        assert check("served", question(port, OLD, OLD), 0, base) == []
        assert check("refused", question(port, NEW, OLD), 0, base) == []
    base = host(tmp_path / "both", BOTH_ROOTS, NEW.leaf)
    with serving(tmp_path, NEW.leaf, BOTH_ROOTS, postgresql=postgresql) as port:
        assert check("accepted", question(port, NEW, OLD), 0, base) == []
        assert check("served", question(port, OLD, NEW), 0, base) == []
        problems = check("refused", question(port, OLD, NEW), 0, base)
        assert [problem.partition(": ")[2] for problem in problems] == [
            *["still trusts the old CA"] * 2,
            "still accepts a certificate from the old CA",
        ]


def test_a_new_intermediate_under_the_same_root_is_another_ca(tmp_path: Path) -> None:
    reissued = leaf(make_intermediate("lab", OLD.root, NOW))
    client = tmp_path / "client.pem"
    client.write_text(OLD.leaf)
    with serving(tmp_path, reissued, OLD.root.certificate) as port:
        assert "another CA" in handshake(port, client, OLD.intermediate.certificate)
        assert handshake(port, client) == ""


def test_port_without_client_auth_passes_the_old_ca_refusal_check(tmp_path: Path) -> None:
    base = host(tmp_path / "etc", NEW.root.certificate, NEW.leaf)
    with serving(tmp_path, NEW.leaf, None) as port:
        assert check("refused", question(port, OLD, NEW), 0, base) == []


def test_closed_port_fails_every_trust_check(tmp_path: Path) -> None:
    base = host(tmp_path / "etc", NEW.root.certificate, NEW.leaf)
    with serving(tmp_path, NEW.leaf, None) as port:
        pass
    for state in ("accepted", "served", "refused"):
        assert "refused" in "".join(check(state, question(port, OLD if state == "refused" else NEW, NEW), 0, base))


def test_host_without_a_ca_file_does_not_trust_the_new_ca(tmp_path: Path) -> None:
    probed = TrustCheck(
        (), {"probe": NEW.leaf, "current": NEW.leaf, "stranger": OTHER.leaf}, NEW.intermediate.certificate
    )
    assert check("accepted", probed, 0, tmp_path) == [f"{tmp_path}/ca.crt: does not trust the new CA"]


def test_linked_certificate_is_checked_until_its_service_is_uninstalled(tmp_path: Path) -> None:
    base = host(tmp_path / "etc", NEW.root.certificate, NEW.leaf)
    target, link = tmp_path / "node.crt", base / "pki/db/node.crt"
    target.write_text(OLD.leaf)
    link.symlink_to(target)
    request = TrustCheck((), {"current": NEW.leaf}, NEW.intermediate.certificate)
    assert [problem.partition(":")[0] for problem in check("served", request, 0, base)] == [str(link)]
    target.unlink()
    assert check("served", request, 0, base) == []
