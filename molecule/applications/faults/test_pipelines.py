# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Releases as a pipeline makes them: by ansible-runner, from a URL, and with dependencies from an index."""

from __future__ import annotations

import shutil
import ssl
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from molecule.applications.conftest import CACHES, HOSTS, Shop
from tests.lab.running import ROOT
from tests.runs import assert_succeeded
from tests.waiting import eventually


@contextmanager
def serving(directory: Path, address: str, tls: ssl.SSLContext | None = None) -> Iterator[str]:
    with ThreadingHTTPServer((address, 0), partial(SimpleHTTPRequestHandler, directory=directory)) as web:
        web.socket = tls.wrap_socket(web.socket, server_side=True) if tls else web.socket
        threading.Thread(target=web.serve_forever, daemon=True).start()
        try:
            yield f"{'https' if tls else 'http'}://{address}:{web.server_port}"
        finally:
            web.shutdown()


def test_a_job_releases_a_worker_from_a_url_and_a_bad_version_is_rolled_back(shop: Shop, tmp_path: Path) -> None:
    key, certificate, script = tmp_path / "key", tmp_path / "certificate", tmp_path / "job.py"
    request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=files -addext subjectAltName=IP:127.0.0.1"
    assert_succeeded(shop.lab.command(*request.split(), "-keyout", key, "-out", certificate))
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    page = (ROOT / "docs/operations/ci.md").read_text(encoding="utf-8")
    script.write_text(page.partition("```python\n")[2].partition("```")[0], encoding="utf-8")
    version = shop.build("2.0.0", "worker")
    with serving(shop.dist, "127.0.0.1", tls) as url:
        job = (sys.executable, script, "playbooks/release.yml", shop.lab.inventory / "site.yml", tmp_path / "job")
        variables = (
            f"site_service=shop_worker release_version={version} release_artifact={url}/shop-worker-{version}.tar.gz"
        )
        assert_succeeded(shop.lab.command(*job, "-e", variables, SSL_CERT_FILE=str(certificate)))

    broken = shop.build("2.1.0", "worker", worker='throw new Error("no driver");')
    assert "no driver" in " ".join(shop.holdfast("release", "shop_worker", broken, code=2).split())
    shop.request("/api/orders/Anchor", "POST")
    query = "SELECT shipped_by FROM orders ORDER BY id DESC LIMIT 1"
    eventually(lambda: shop.sql(query) == [version], 30, "the order is shipped")


def test_a_wheel_gets_its_dependencies_from_the_hosts_index(shop: Shop, tmp_path: Path) -> None:
    source, index = (
        Path(shutil.copytree(ROOT / "examples/shop/api", tmp_path / "api", ignore=CACHES)),
        tmp_path / "index",
    )
    project = (source / "pyproject.toml").read_text(encoding="utf-8")
    builds = {
        index / "prices": project.replace('name = "shop"', 'name = "prices"'),
        shop.dist: project.replace('["psycopg2"]', '["prices"]'),
    }
    (source / "prices.py").touch()
    for directory, text in builds.items():
        (source / "pyproject.toml").write_text(text, encoding="utf-8")
        build = ("env", "-C", source, "hatchling", "build", "--target=wheel", f"--directory={directory}")
        assert_succeeded(shop.lab.command(*build, VERSION="2.0.0"))
    checksum = shop.lab.command("sha256sum", shop.dist / "shop-2.0.0-py3-none-any.whl").stdout.split()[0]
    gateway = shop.lab.address("app-a1").rpartition(".")[0] + ".1"
    with serving(index, gateway) as url:
        for host in HOSTS:
            shop.lab.run(host, "cat > /etc/pip.conf", f"[global]\nindex-url = {url}\ntrusted-host = {gateway}\n")
        shop.holdfast("release", "shop_cleanup", "2.0.0", "--sha256", checksum)
    shop.lab.run("app-c1", "/opt/holdfast/apps/shop_cleanup/current/.venv/bin/python -c 'import prices'")
    shop.holdfast("rollback", "shop_cleanup")  # a new host would need the index again
