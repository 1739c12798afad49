# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shop's HTTP API."""

from __future__ import annotations

import json
import os
import sys

from fastapi import FastAPI, HTTPException, Request
from fastapi.responses import PlainTextResponse
from opentelemetry import propagate
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor

from .database import execute
from .services import SOLD, flag, publish, redis

PRICES = {"Rope": 24, "Anchor": 120, "Shackle": 9}
app = FastAPI(title="Shop")
provider = TracerProvider()
if "OTEL_EXPORTER_OTLP_ENDPOINT" in os.environ:  # only sites with Jaeger accept traces
    provider.add_span_processor(BatchSpanProcessor(OTLPSpanExporter()))
tracer = provider.get_tracer("shop")


@app.get("/health")
async def health() -> str:
    """Report that the process serves. It does not check the database, whose outage would take down every host."""
    return "ready"


@app.get("/api/metrics", response_class=PlainTextResponse)
async def metrics() -> str:
    """Report the number of products to Prometheus."""
    return f"shop_products {len(PRICES)}\n"


@app.get("/api/products")
def products() -> dict[str, object]:
    """List the prices and the sales, with the version that responds."""
    return {
        "version": os.environ["APP_VERSION"],
        "prices": PRICES,
        "sold": {product.decode(): int(count) for product, count in redis.hgetall(SOLD).items()},
        "free_shipping": flag("free-shipping"),
    }


@app.post("/api/quotes/{product}")
async def quote(product: str) -> dict[str, object]:
    """Quote a product's price."""
    if product not in PRICES:
        raise HTTPException(404, "unknown product")
    return {"version": os.environ["APP_VERSION"], "price": PRICES[product]}


@app.get("/api/orders")
def orders() -> list[dict[str, object]]:
    """List the latest orders."""
    rows = execute("SELECT id, product, shipped_by IS NOT NULL FROM orders ORDER BY id DESC LIMIT 5")
    return [{"id": number, "product": product, "shipped": shipped} for number, product, shipped in rows]


@app.post("/api/orders/{product}")
def order(product: str, request: Request) -> dict[str, object]:
    """Store an order, and queue it for the worker. The edge's request ID leads to its log lines and its trace."""
    if product not in PRICES:
        raise HTTPException(404, "unknown product")
    request_id = request.headers.get("X-Request-ID")
    with tracer.start_as_current_span("order", propagate.extract(request.headers)):
        ((number,),) = execute("INSERT INTO orders (product) VALUES (%s) RETURNING id", product)
        redis.hincrby(SOLD, product)
        publish({"id": number, "request_id": request_id})
    # One write per line: `print` writes the newline separately, so another thread's output can get in between.
    sys.stdout.write(json.dumps({"message": f"stored order {number}", "request_id": request_id}) + "\n")
    return {"version": os.environ["APP_VERSION"], "id": number, "request_id": request_id}
