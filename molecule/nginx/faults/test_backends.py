# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bad requests, TLS backends, and backend names that change address or do not resolve."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from molecule.nginx.conftest import Edge
from tests.runs import assert_succeeded
from tests.waiting import eventually

#: A name server. /run/dns/<name> contains the address of a name; other names do not exist.
DNS = """
import pathlib, socket
server = socket.socket(type=socket.SOCK_DGRAM)
server.bind(("127.0.0.77", 53))
while True:
    query, client = server.recvfrom(512)
    end, labels = 12, []
    while query[end]:
        labels.append(query[end + 1 : end + 1 + query[end]].decode())
        end += query[end] + 1
    file, record = pathlib.Path("/run/dns", ".".join(labels)), b""
    if file.is_file() and query[end + 2] == 1:
        record = bytes.fromhex("c00c00010001000000010004") + socket.inet_aton(file.read_text().strip())
    head = bytes([0x81, 0x80 if file.is_file() else 0x83, 0, 1, 0, bool(record), 0, 0, 0, 0])
    server.sendto(query[:2] + head + query[12 : end + 5] + record, client)
"""
PREPARE = r"""
set -e
mkdir -p /run/dns && cd /run && cat >dns.py && echo 127.0.0.1 >dns/legacy
for name in public private; do
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=$name.test \
    -addext subjectAltName=DNS:$name.test -keyout $name.key -out $name.crt
done
cp public.crt /etc/ssl/certs/$(openssl x509 -in public.crt -noout -hash).0
pki=/etc/holdfast/pki/nginx/nginx
systemd-run -q --unit=test-dns python3 /run/dns.py
systemd-run -q --unit=test-more python3 /run/echo.py 127.0.0.2:8099 127.0.0.1:8091:/run/public.crt:/run/public.key \
  127.0.0.1:8092:/run/private.crt:/run/private.key 127.0.0.1:8093:$pki.crt:$pki.key
cp /etc/resolv.conf resolv.old && echo 'nameserver 127.0.0.77' >/etc/resolv.conf
cat private.crt
"""
CLEAN = """
cat /run/resolv.old >/etc/resolv.conf; systemctl stop test-dns test-more
rm -rf /run/dns /etc/ssl/certs/$(openssl x509 -in /run/public.crt -noout -hash).0
"""


@pytest.fixture(scope="module")
def shop(office: Edge) -> Iterator[Edge]:
    """The site `shop` on the first host. billing.test does not resolve while it is deployed."""
    private = office.lab.run(office.hosts[0], PREPARE, DNS)
    paths = {
        "/": {"to": ["http://127.0.0.1:8098", "http://127.0.0.1:8099"], "timeout": 1},
        "/half/": {"to": ["http://127.0.0.1:8097", "http://127.0.0.1:8099"]},
        "/billing/": {"to": ["http://billing.test:8099"], "strip": True},
        "/legacy/": {"to": ["http://legacy:8099"]},
        "/public/": {"to": ["https://127.0.0.1:8091"], "server_name": "public.test"},
        "/misnamed/": {"to": ["https://127.0.0.1:8091"], "server_name": "other.test"},
        "/private/": {"to": ["https://127.0.0.1:8092"], "server_name": "private.test", "ca": private},
        "/pinned/": {"to": ["https://127.0.0.1:8091"], "server_name": "public.test", "ca": private},
        "/untrusted/": {"to": ["https://127.0.0.1:8092"], "server_name": "private.test"},
        "/site/": {"to": ["https://localhost:8093"]},
    }
    try:
        assert_succeeded(office.deploy(nginx_sites={"shop": {"paths": paths}}))
        yield office
    finally:
        office.lab.run(office.hosts[0], CLEAN)
        assert_succeeded(office.deploy())


def status(edge: Edge, path: str) -> int:
    """Return the status of a request, or 0 while nginx is down or serves a different certificate."""
    try:
        return edge.get(edge.hosts[0], "shop", path).status
    except OSError:
        return 0


@pytest.mark.parametrize(
    ("path", "expected", "attempts"), [("/late", 504, 1), ("/busy", 503, 1), ("/huge", 502, 1), ("/crash", 502, 3)]
)
def test_bad_request_does_not_affect_other_requests(shop: Edge, path: str, expected: int, attempts: int) -> None:
    shop.lab.run(shop.hosts[0], ": >/run/echo.log")
    for _ in range(7):  # enough to mark both backends as failed
        assert status(shop, path) == expected
    assert status(shop, "/") == 200
    assert shop.lab.run(shop.hosts[0], "cat /run/echo.log").split().count(path) in range(7, 7 * attempts + 1)


def test_large_cookies_pass(shop: Edge) -> None:
    assert status(shop, "/login") == 200


def test_dead_backend_drops_no_requests(shop: Edge) -> None:
    assert {status(shop, "/half/") for _ in range(10)} == {200}


def test_backend_certificates_are_verified(shop: Edge) -> None:
    expected = {"public": 200, "private": 200, "site": 200, "misnamed": 502, "pinned": 502, "untrusted": 502}
    assert {name: status(shop, f"/{name}/") for name in expected} == expected


def test_a_backend_name_is_resolved_per_request(shop: Edge) -> None:
    host = shop.hosts[0]
    shop.lab.run(host, "systemctl restart nginx")
    assert (status(shop, "/billing/"), status(shop, "/")) == (502, 200)
    for address in ("127.0.0.1", "127.0.0.2"):
        shop.lab.run(host, f"echo {address} >/run/dns/billing.test")

        def moved(address: str = address) -> bool:
            response = shop.get(host, "shop", "/billing/a%20b?c=d")
            return response.status == 200 and (response.echo["address"], response.echo["path"]) == (
                address,
                "/a%20b?c=d",
            )

        eventually(moved, 15, f"requests go to {address}")


def test_nginx_retries_a_start_that_failed_on_a_name(shop: Edge) -> None:
    host = shop.hosts[0]
    shop.lab.run(host, "rm /run/dns/legacy; ! systemctl restart nginx")
    shop.lab.run(host, "echo 127.0.0.1 >/run/dns/legacy")
    eventually(lambda: status(shop, "/legacy/") == 200, 20, "nginx has started")
