# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a site derives from the files in apps/."""

from __future__ import annotations

import json
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from molecule.applications.conftest import HOSTS, Shop
from tests import logins
from tests.lab.running import ROOT
from tests.waiting import eventually


def test_an_order_through_the_edge_is_stored_and_shipped_by_the_worker(shop: Shop) -> None:
    number = json.loads(shop.request("/api/orders/Anchor", "POST"))["id"]
    query = f"SELECT shipped_by FROM orders WHERE id = {number}"
    eventually(lambda: shop.sql(query) == ["1.0.0"], 30, "the order is shipped")
    assert shop.sql("SELECT version FROM migrations") == ["1.0.0"]


def test_a_customer_orders_in_a_browser(shop: Shop) -> None:
    with logins.interactive({shop.name: shop.lab.address("edge-c1")}) as browser:
        page = browser.new_page(ignore_https_errors=True)
        page.goto(f"https://{shop.name}/any/page")
        page.get_by_role("button", name="Order Shackle").click()
        page.get_by_role("status").get_by_text("was request").wait_for()
        assert page.locator("#orders").get_by_text("Shackle").is_visible()
        assert page.get_by_text("Shackle, 9 EUR, 1 sold").is_visible()
        assert page.get_by_text("Free shipping").is_visible()
        page.screenshot(path=Path(ROOT, ".cache/reports/shop.png"))
    with pytest.raises(OSError, match="404"):
        shop.request("/missing.js")


def test_the_environment_arrives_as_written_and_only_root_reads_its_file(shop: Shop) -> None:
    text = shop.lab.run("other-c1", "cat /proc/$(systemctl show --value -p MainPID app-shop_worker)/environ")
    environment = dict(pair.split("=", 1) for pair in text.split("\0") if pair)
    assert environment["GREETING"] == '100% "$5" `off` \\ {{ now }}\nsecond line'
    assert environment["DATABASE_ADDRESS"] == "postgresql.applications.internal:5000"
    assert environment["SIGNING_KEY"] == shop.lab.secret("shop_worker/signing_key")
    assert environment["USER"] == "app-shop_worker"
    assert shop.lab.run("other-c1", "stat -c %U:%a /etc/holdfast/apps/shop_worker/environment") == "root:600\n"


def test_one_host_runs_the_job_at_its_time_and_any_host_on_request(shop: Shop) -> None:
    timer = shop.lab.run("app-a1", "systemctl list-timers app-shop_cleanup.timer")
    assert "03:00:00" in timer
    assert "app-shop_cleanup-claim.service" in timer

    def runs() -> int:
        return sum(
            shop.lab.run(host, "journalctl -o cat -u app-shop_cleanup.service").count("deleted ") for host in HOSTS
        )

    shop.sql("INSERT INTO orders (product, at) VALUES ('Old', now() - interval '2 years')")
    with ThreadPoolExecutor() as pool:
        for _ in ("on time", "late"):
            list(pool.map(lambda host: shop.lab.run(host, "systemctl start app-shop_cleanup-claim.service"), HOSTS))
            eventually(runs, 30, "the job has run")
    shop.lab.run("app-b1", "systemctl start app-shop_cleanup.service")
    eventually(lambda: runs() > 1, 30, "the job has run on request")
    assert runs() == 2
    assert shop.sql("SELECT id FROM orders WHERE product = 'Old'") == []


def test_a_request_leads_to_its_log_lines_and_its_trace(shop: Shop) -> None:
    order = json.loads(shop.request("/api/orders/Rope", "POST"))
    expected = ("path=/api/orders/Rope", f"stored order {order['id']}", f"shipped order {order['id']}", "order took")

    def output() -> str:
        text = shop.holdfast("logs", "--request", order["request_id"])
        return text if all(part in " ".join(text.split()) for part in expected) else ""

    print(eventually(output, 90, "the edge's, the API's and the worker's lines and the span arrive", pause=5))


def test_consul_has_the_service_and_the_flag(shop: Shop) -> None:
    addresses = shop.lab.run("other-c1", "getent ahostsv4 shop_api.service.consul | cut -d ' ' -f 1").split()
    assert set(addresses) == set(map(shop.lab.address, HOSTS))
    assert json.loads(shop.request("/api/products"))["free_shipping"] is True
    shop.holdfast("deploy", "consul", "--", "-e", json.dumps({"consul_kv": {"shop/features/free-shipping": False}}))
    assert json.loads(shop.request("/api/products"))["free_shipping"] is False


def test_the_firewall_admits_the_edge_but_not_the_database(shop: Shop) -> None:
    command = f"timeout 2 bash -c '</dev/tcp/{shop.lab.address('app-a1')}/8000' && echo open"
    assert [shop.lab.run(host, command, check=False) for host in ("edge-c1", "data-c1")] == ["open\n", ""]


def test_status_has_a_row_for_each_application(shop: Shop) -> None:
    services = shop.holdfast.services()
    assert {name: one["state"] for name, one in services.items() if name.startswith("shop")} == dict.fromkeys(
        ("shop_api", "shop_cleanup", "shop_web", "shop_worker"), "healthy"
    )
    assert [member["host"] for member in services["shop_api"]["members"]] == HOSTS


def test_prometheus_scrapes_the_applications_metrics_but_clients_cannot(shop: Shop) -> None:
    client = "promtool query instant -o json --http.config.file=/etc/holdfast/prometheus/client.yml"
    command = f"{client} https://{shop.lab.address('edge-c1')}:9090 shop_products"

    def hosts() -> list[str]:
        return sorted(one["metric"]["host"] for one in json.loads(shop.lab.run("edge-c1", command)))

    eventually(lambda: hosts() == HOSTS, 30, "all hosts are scraped")
    for path in ("/api/metrics", "/api/%6detrics"):
        with pytest.raises(OSError, match="404"):
            shop.request(path)
