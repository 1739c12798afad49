# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No acknowledged order is lost: its row in PostgreSQL, count in Redis, message in RabbitMQ and log line."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import contextmanager
from dataclasses import replace
from itertools import pairwise

from molecule.applications.conftest import Load, Shop
from tests.logs import Logs
from tests.operating import Holdfast
from tests.waiting import eventually


def products(shop: Shop) -> dict:
    return json.loads(shop.request("/api/products"))


def await_orders(load: Load, seconds: float) -> None:
    """Wait for 20 orders after the latest failure."""
    since = time.monotonic()

    def in_a_row() -> int:
        start = max(since, load.failures[-1][0] if load.failures else 0)
        return sum(when > start and "id" in body for when, body in load.responses)

    eventually(lambda: in_a_row() >= 20, seconds, "orders succeed")


def logged(logs: Logs) -> set[str]:
    return {record["message"].split()[-1] for record in logs.search("stored order", size=10000)}


@contextmanager
def ordering(shop: Shop, logs: Logs, title: str) -> Iterator[Load]:
    """Send ten requests a second, one of them an order. Then assert that every service has each acknowledged order."""
    sold = products(shop)["sold"].get("Rope", 0)
    # Each request verifies the edge's certificate. A reload of nginx would close idle connections.
    with shop.load(title, rate=10, per_order=10, keep_alive=False) as load:
        await_orders(load, 60)
        yield load
        await_orders(load, 120)
    orders, times = load.orders(), sorted(when for when, body in load.responses if "id" in body)
    pause = max(later - earlier for earlier, later in pairwise(times))
    print(f"{title}: {len(orders)} orders acknowledged, longest pause {pause:.1f} s")
    shipped = "SELECT id FROM orders WHERE shipped_by IS NOT NULL"
    eventually(lambda: orders <= set(shop.sql(shipped)), 120, "all orders are stored and shipped")
    assert products(shop)["sold"]["Rope"] >= sold + len(orders)
    assert products(shop)["free_shipping"] is True  # from Consul
    eventually(lambda: orders <= logged(logs), 300, "the log line of each order has arrived", pause=10)


def rotatable_secrets(holdfast: Holdfast) -> dict[str, str]:
    names = re.findall(r"(\S+/\S+) +(?:alternate|dual|replace) ", holdfast("secrets", "--raw"))
    return dict(zip(names, holdfast.lab.evaluate(f"query('holdfast.platform.secret', *{names})"), strict=True))


def test_orders_go_on_without_the_zone_of_the_database_leader(holdfast: Holdfast, shop: Shop, logs: Logs) -> None:
    zone = holdfast.services()["postgresql"]["leader"][-2]
    with ordering(shop, logs, "zone loss") as load:
        try:
            holdfast.lab.lab.zone_kill(zone)
            await_orders(load, 180)
            assert holdfast.services()["postgresql"]["state"] == "degraded"
        finally:
            holdfast.lab.lab.zone_heal(zone)
        holdfast.await_healthy()


def test_rotating_every_secret_and_the_ca_fails_no_request(holdfast: Holdfast, shop: Shop, logs: Logs) -> None:
    before = rotatable_secrets(holdfast)
    assert {"pki/root_key", "postgresql/shop_app", "postgresql/superuser", "consul/gossip"} <= before.keys()
    with ordering(shop, logs, "rotation") as load, ThreadPoolExecutor() as pool:
        rotating = pool.submit(Holdfast(replace(holdfast.lab, timeout=7200)), "rotate", "--all", "--yes")
        while wait([rotating], 20).not_done:
            shop.trust_the_site()
        print(rotating.result())
        shop.trust_the_site()
    assert load.failures == []
    unchanged = [name for name, value in rotatable_secrets(holdfast).items() if value == before[name]]
    assert unchanged == ["alertmanager/pager"]  # the pager has it too
    assert "alertmanager/pager, which you must change manually" in " ".join(rotating.result().split())


def test_orders_go_on_while_every_host_reboots(holdfast: Holdfast, shop: Shop, logs: Logs) -> None:
    before = holdfast.boots()
    with ordering(shop, logs, "reboot"):
        print(holdfast("reboot", "--all", "--yes"))
    assert holdfast.boots() == {host: count + 1 for host, count in before.items()}
