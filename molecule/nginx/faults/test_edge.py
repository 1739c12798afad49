# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The paths of a site, and the client impact of configuration changes and backend failures."""

from __future__ import annotations

import json
import time

import pytest

from molecule.nginx.conftest import Edge
from tests.http_load import continuous_requests
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded

SITE = ROOT / "playbooks/site.yml"


def test_pages_and_files(office: Edge) -> None:
    host = office.hosts[0]
    page, script = office.get(host, "office", "/some/where"), office.get(host, "www", "/a.js")
    assert (page.status, page.body, script.body) == (200, "start\n", "x = 1\n")
    assert page.headers["cache-control"] == "no-cache"
    assert script.headers["cache-control"] == "max-age=2592000"


def test_headers_sent_to_the_backend(office: Edge) -> None:
    host = office.hosts[0]
    echo = office.get(host, "office", "/api/orders?token=sesame", ("ada", "her own")).echo
    assert (echo["path"], echo["x-forwarded-proto"]) == ("/orders?token=sesame", "https")
    assert echo["authorization"].startswith("Basic ")
    assert echo["x-forwarded-for"] == echo["x-real-ip"]
    log = json.loads(office.lab.run(host, "tail -n1 /var/log/nginx/access.log"))
    assert (log["request_id"], log["path"], log["status"]) == (echo["x-request-id"], "/api/orders", 200)
    assert "sesame" not in json.dumps(log)


def test_authentication_allowlist_and_rate_limit(office: Edge) -> None:
    user = office.lab.evaluate("lookup('holdfast.platform.user', 'nginx/office', 'office')")
    host, login = office.hosts[0], (user, office.lab.secret("nginx/office"))
    assert office.get(host, "office", "/private/").status == 401
    assert office.get(host, "office", "/private/", (login[0], "wrong")).status == 401
    assert "authorization" not in office.get(host, "office", "/private/", login).echo
    assert office.get(host, "office", "/inside/").status == 403
    assert {office.get(host, "office", "/slow/").status for _ in range(8)} == {200, 429}


@pytest.mark.contract
def test_invalid_configuration_is_not_applied(edge: Edge) -> None:
    """The rejected configuration renames the site, so it also needs a new certificate."""
    host, files = edge.hosts[0], "cat /etc/nginx/nginx.conf /etc/holdfast/pki/nginx/nginx.crt"
    before = edge.lab.run(host, files)
    renamed = {"renamed": {"paths": {"/": {"service": "prometheus"}}}}
    result = edge.deploy(nginx_sites=renamed, nginx_directives="client_body_tiemout 5s;")
    assert result.returncode != 0
    assert 'unknown directive "client_body_tiemout"' in result.stdout
    assert edge.lab.run(host, files) == before
    assert edge.get(edge.hosts[0], "prometheus", "/").status == 401


def test_configuration_change_drops_no_requests(office: Edge) -> None:
    with continuous_requests(office.hosts, lambda host: office.get(host, "office", "/api/").status) as statuses:
        assert_succeeded(office.lab.play(SITE, "--tags", "nginx", "-e", "nginx_body_size=11M"))
        assert_succeeded(office.lab.play(SITE, "--tags", "nginx"))
    assert set(statuses) == {200}
    assert statuses[200] > 100


def test_backend_host_failure_drops_no_requests(edge: Edge) -> None:
    server = edge.lab.group("prometheus")[0]
    with continuous_requests(edge.hosts, lambda host: edge.get(host, "prometheus", "/").status) as statuses:
        time.sleep(2)
        edge.lab.stop(server)
        time.sleep(15)
        edge.lab.start(server)
    assert set(statuses) == {401}, statuses
