# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A reload applies changed certificate files to inter-node TLS, whose cache otherwise lasts two minutes."""

from __future__ import annotations

from molecule.rabbitmq.conftest import MEMBERS, Cluster

HOST = MEMBERS[0]
TRUSTED = "/etc/holdfast/pki/rabbitmq/ca.crt"
#: Saves the trusted roots, and creates another CA and a certificate that it signed.
PREPARE = f"""
set -e; mkdir -p /tmp/next; cd /tmp/next; cp {TRUSTED} before.crt
make() {{ openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $1.key -out $1.crt "${{@:2}}"; }}
make ca -subj /CN=next -addext keyUsage=keyCertSign
make peer -subj /CN=peer -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE
"""
# With TLS 1.2, a rejected client certificate fails the handshake itself.
CONNECT = "openssl s_client -tls1_2 -connect localhost:25672 -cert /tmp/next/peer.crt -key /tmp/next/peer.key"


def test_reload_applies_trusted_roots_to_inter_node_tls(rabbitmq: Cluster) -> None:
    def accepted_with(*roots: str) -> bool:
        rabbitmq.lab.run(HOST, f"cd /tmp/next && cat {' '.join(roots)} > {TRUSTED} && systemctl reload rabbitmq-server")
        return rabbitmq.lab.run(HOST, f"{CONNECT} </dev/null >/dev/null 2>&1; echo $?").strip() == "0"

    rabbitmq.lab.run(HOST, PREPARE)
    try:
        assert accepted_with("before.crt", "ca.crt")
    finally:
        still_accepted = accepted_with("before.crt")
    assert not still_accepted
