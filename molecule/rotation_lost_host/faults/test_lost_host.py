# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One command invalidates all secrets stolen from a compromised host, while an application keeps running."""

from __future__ import annotations

from molecule.rotation.conftest import APP, INTERNAL, Rotation
from tests.integration.conftest import RunningLab

LOST, MEMBER = "data-b1", "data-a1"
PKI = "/etc/holdfast/pki/etcd/etcd"


def test_secrets_of_compromised_host_are_rejected(rotation: Rotation, lab: RunningLab) -> None:
    before = rotation.current_credentials(*INTERNAL, APP)
    stolen = lab.run(LOST, f"cat {PKI}.crt {PKI}.key")

    def is_certificate_accepted(host: str) -> bool:
        """Request etcd's version with the stolen certificate.

        TLS 1.2 rejects a certificate during the handshake. With TLS 1.3 the client is already writing by then, and
        may report a broken pipe instead of the server's alert.
        """
        output = lab.run(
            host,
            "umask 077; f=$(mktemp); cat >$f; printf 'GET /version HTTP/1.0\\r\\n\\r\\n' | "
            f"openssl s_client -quiet -tls1_2 -connect {lab.address(MEMBER)}:2379 -CAfile /etc/holdfast/ca.crt "
            "-cert $f -cert_chain $f -key $f 2>&1; rm $f",
            stolen,
        )
        return rotation.is_success(output, '"etcdserver":', "alert unknown ca", "alert bad certificate")

    assert is_certificate_accepted(MEMBER)
    with rotation.clients("rotation-lost"):
        result = rotation.rotate("", rotate_lost=LOST)
    assert result.returncode == 0, result.stdout[-3000:]
    rotation.assert_rotated(before, rotation.current_credentials(*INTERNAL, APP))
    assert not is_certificate_accepted(MEMBER)
