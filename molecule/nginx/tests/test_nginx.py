# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An external request reaches a service of the site by host name, through nginx in any zone."""

from __future__ import annotations

from molecule.nginx.conftest import Edge


def test_service_is_routed_by_host_name(edge: Edge) -> None:
    login = edge.lab.evaluate("lookup('holdfast.platform.user', 'prometheus/web', 'admin')")
    password = edge.lab.secret("prometheus/web")
    zones = {edge.lab.evaluate(f"hostvars['{host}'].zone") for host in edge.hosts}
    assert len(zones) > 1
    for host in edge.hosts:
        assert edge.get(host, "prometheus", "/api/v1/query?query=1").status == 401
        response = edge.get(host, "prometheus", "/api/v1/query?query=1", (login, password))
        assert (response.status, '"success"' in response.body) == (200, True)
        assert response.headers["x-content-type-options"] == "nosniff"


def test_unknown_host_name_returns_404(edge: Edge) -> None:
    assert edge.get(edge.hosts[0], edge.hosts[0], "/").status == 404


def test_metrics_require_a_client_certificate(edge: Edge) -> None:
    """The exporter cannot verify client certificates, so it listens on localhost and nginx verifies them."""
    host, scraper = edge.hosts[0], edge.lab.group("prometheus")[0]
    pki, endpoint = "/etc/holdfast/pki/prometheus/prometheus", f"{edge.lab.address(host)}:9113"
    command = f"openssl s_client -quiet -verify_quiet -CAfile /etc/holdfast/ca.crt -connect {endpoint}"
    request = "GET /metrics HTTP/1.0\r\n\r\n"
    assert "nginx_up 1" in edge.lab.run(
        scraper, f"{command} -cert {pki}.crt -cert_chain {pki}.crt -key {pki}.key", request
    )
    rejected = edge.lab.run(scraper, command, request, check=False)
    assert " 400 " in rejected
    assert "nginx_up" not in rejected
    assert edge.lab.run(host, "ss -Hltn sport = :19113").split()[3] == "127.0.0.1:19113"
    assert edge.get(host, host, "/-/status").status == 403
