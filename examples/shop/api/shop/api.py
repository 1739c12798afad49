# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shop's HTTP API."""

from __future__ import annotations

import os

from fastapi import FastAPI, HTTPException
from fastapi.responses import PlainTextResponse

from .database import execute

PRICES = {"Rope": 24, "Anchor": 120, "Shackle": 9}
app = FastAPI(title="Shop")


@app.get("/health")
async def health() -> str:
    """Report that the process serves. It does not check the database, whose outage would take down every host."""
    return "ready"


@app.get("/api/metrics", response_class=PlainTextResponse)
async def metrics() -> str:
    """Report the number of products to Prometheus."""
    return f"shop_products {len(PRICES)}\n"


@app.get("/api/products")
async def products() -> dict[str, object]:
    """List the prices, with the version that responds."""
    return {"version": os.environ["APP_VERSION"], "prices": PRICES}


@app.post("/api/quotes/{product}")
async def quote(product: str) -> dict[str, object]:
    """Quote a product's price."""
    if product not in PRICES:
        raise HTTPException(404, "unknown product")
    return {"version": os.environ["APP_VERSION"], "price": PRICES[product]}


@app.get("/api/orders")
def orders() -> list[dict[str, object]]:
    """List the latest orders."""
    rows = execute("SELECT id, product FROM orders ORDER BY id DESC LIMIT 5")
    return [{"id": number, "product": product} for number, product in rows]


@app.post("/api/orders/{product}")
def order(product: str) -> dict[str, object]:
    """Store an order."""
    if product not in PRICES:
        raise HTTPException(404, "unknown product")
    ((number,),) = execute("INSERT INTO orders (product) VALUES (%s) RETURNING id", product)
    return {"version": os.environ["APP_VERSION"], "id": number}
