# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test which CAs a host trusts and which certificates it serves, using probe certificates against files and ports.

A file shows what a service will trust after it reloads; only a handshake shows what it trusts now. Every check
therefore covers both.
"""

from __future__ import annotations

import socket
import ssl
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .._host import directories
from .._host.run import run
from .._host.wait import until
from . import expiry

BASE = Path("/etc/holdfast")

# ssl.VERIFY_X509_PARTIAL_CHAIN, named only since Python 3.10: a trusted intermediate is sufficient.
_PARTIAL_CHAIN = 0x80000


@dataclass(frozen=True)
class Port:
    """A TLS port of this host. TLS starts immediately or after `starttls`, which returns whether the server agreed."""

    name: str
    address: str
    number: int
    starttls: Callable[[socket.socket], bool] | None = None


@dataclass(frozen=True)
class TrustCheck:
    """The input of a trust check.

    probes: PEM certificate, intermediate and key, by name: `probe`, from the CA under test; `current`, from the current
    CA; `stranger`, from an unknown CA. issuer: the current intermediate.
    """

    ports: Sequence[Port]
    probes: Mapping[str, str] = field(repr=False)
    issuer: str

    @classmethod
    def of(cls, payload: Mapping[str, Any], starttls: Callable[[socket.socket], bool]) -> TrustCheck:
        """Parse the controller's payload."""
        ports = tuple(Port(**port, starttls=starttls) for port in payload["ports"])
        return cls(ports, payload["probes"], payload["issuer"])


def check(state: str, request: TrustCheck, seconds: float = 30, base: Path = BASE) -> list[str]:
    """Return the problems with a state of the module: accepted, served or refused.

    All three checks retry for up to `seconds`, because a unit that was just reloaded may need a moment.
    """
    find_problems = {"accepted": _check_accepted, "served": _check_served, "refused": _check_rejected}[state]
    with directories.private_files({**request.probes, "issuer": request.issuer}) as files:
        return until(lambda: find_problems(request, files, base), seconds, pause=1)


def _check_accepted(request: TrustCheck, files: Mapping[str, Path], base: Path) -> list[str]:
    """Return the files and ports of this host that do not trust the probe; empty if all of them do."""
    problems = [
        f"{bundle}: does not trust the new CA"
        + ("" if bundle.parent == base else f"; delete {bundle.parent} if that service was removed from this host")
        for bundle in bundles(base)
        if not trusts(bundle, files["probe"])
    ]
    return problems + [
        f"{port.name}: does not accept a certificate from the new CA: {reason}"
        for port in request.ports
        if (reason := handshake(port, files["probe"]))
    ]


def _check_served(request: TrustCheck, files: Mapping[str, Path], base: Path) -> list[str]:
    """Return the files and ports of this host that still have a certificate from a CA other than the current one."""
    problems = [
        f"{leaf}: was issued by another CA, and no service renews it; delete it if it is no longer needed"
        for leaf in expiry.certificates(base / "pki")
        if not _verifies(["-partial_chain", "-trusted", str(files["issuer"])], leaf)
    ]
    return problems + [
        f"{port.name}: {reason}"
        for port in request.ports
        if (reason := handshake(port, files["current"], request.issuer))
    ]


def _check_rejected(request: TrustCheck, files: Mapping[str, Path], base: Path) -> list[str]:
    """Return the files and ports of this host that still trust the probe; empty if none do.

    A port that accepts a certificate from an unknown CA does not verify clients. A port that rejects even the current
    CA is reported separately.
    """
    problems = [f"{bundle}: still trusts the old CA" for bundle in bundles(base) if trusts(bundle, files["probe"])]
    for port in request.ports:
        if reason := handshake(port, files["current"]):
            problems.append(f"{port.name}: does not accept a certificate from the current CA: {reason}")
        elif handshake(port, files["stranger"]) and not handshake(port, files["probe"]):
            problems.append(f"{port.name}: still accepts a certificate from the old CA")
    return problems


def bundles(base: Path) -> list[Path]:
    """Return the paths of the CA bundles."""
    return [base / "ca.crt", *sorted(base.glob("pki/*/ca.crt"))]


def trusts(bundle: Path, chain: Path) -> bool:
    """Return whether a CA bundle verifies a chain. A missing bundle verifies nothing."""
    return bundle.is_file() and _verifies(["-CAfile", str(bundle), "-untrusted", str(chain)], chain)


def handshake(port: Port, client: Path, issuer: str = "", timeout: float = 5) -> str:
    """Complete a TLS handshake with a client certificate. Returns the error, or an empty string on success.

    issuer: PEM of the CA that must have issued the server's certificate; by default any CA is accepted. This uses TLS
    1.2, where the server verifies the client during the handshake. With TLS 1.3 a rejection arrives later, or never.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    context.load_cert_chain(client)
    if issuer:
        context.verify_mode = ssl.CERT_REQUIRED
        context.verify_flags |= ssl.VerifyFlags(_PARTIAL_CHAIN)
        context.load_verify_locations(cadata=issuer)
    try:
        for starttls in (port.starttls, None):
            with socket.create_connection((port.address, port.number), timeout) as plain:
                if starttls and not starttls(plain):
                    continue
                with context.wrap_socket(plain):
                    return ""
    except ssl.SSLCertVerificationError as error:
        return f"serves a certificate from another CA ({error.verify_message})"
    except OSError as error:
        return str(error)
    return ""


def _verifies(options: Sequence[str], chain: Path) -> bool:
    return run(["openssl", "verify", "-no-CApath", "-no-CAstore", *options, str(chain)], check=False).status == 0
