# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge a new version by its error rate and latency."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import Any
from urllib.parse import urlencode

from .._cluster import rest
from .._host.run import Failed

Limits = Mapping[str, Any]
#: With fewer errors, a version is judged only at the end of a step: one early error would be a high rate.
CLEAR_FAILURE = 5
PAUSE = 3


def _error_rate(limits: Limits, requests: float, errors: float) -> str:
    if 100 * errors <= limits["max_error_rate"] * requests:
        return ""
    rate = f"{100 * errors / requests:.1f} % of {requests:.0f} requests failed"
    return f"{rate}, which is more than release.max_error_rate ({limits['max_error_rate']} %)"


def early_failure(limits: Limits, requests: float, errors: float) -> str:
    """Return why a version has clearly failed already, or an empty string."""
    return _error_rate(limits, requests, errors) if errors >= CLEAR_FAILURE and requests > 0 else ""


def verdict(limits: Limits, requests: float, errors: float, latency: float | None) -> str:
    """Return why a canary has not passed its step, or an empty string. latency: in seconds, or None without data."""
    if requests < limits["min_requests"] or latency is None:
        return (
            f"Prometheus has data on {requests:.0f} requests to the canary, and release.min_requests is "
            f"{limits['min_requests']}. Send more traffic, lengthen release.step, or check that Prometheus scrapes it"
        )
    if 1000 * latency > limits["max_latency"]:
        took = f"responses took {1000 * latency:.0f} ms on average"
        return f"{took}, which is more than release.max_latency ({limits['max_latency']} ms)"
    return _error_rate(limits, requests, errors)


def _query(client: rest.Client, expression: str) -> float | None:
    try:
        result = client.first(f"/api/v1/query?{urlencode({'query': expression})}", retry_for=10)[1]["data"]["result"]
    except (rest.FailedError, rest.UnavailableError) as error:
        raise Failed(f"Prometheus cannot be queried: {error}") from error
    return float(result[0]["value"][1]) if result else None


def judge(client: rest.Client, name: str, limits: Limits) -> str:
    """Watch the canary of all hosts for one step, and return its statistics. Raises Failed if it does not pass."""
    canary, started = f'job="{name}/proxy",proxy="canary"', time.monotonic()
    while True:
        time.sleep(PAUSE)
        window = int(time.monotonic() - started)
        requests, errors = (
            _query(client, f"sum(increase(haproxy_backend_http_responses_total{{{canary}{code}}}[{window}s]))") or 0
            for code in ("", ',code="5xx"')
        )
        if reason := early_failure(limits, requests, errors):
            raise Failed(f"the canary failed: {reason}")
        if window >= limits["step"]:
            break
    average = f"haproxy_backend_response_time_average_seconds{{{canary}}}"
    latency = _query(client, f"max(last_over_time({average}[{window}s]))")
    if reason := verdict(limits, requests, errors, latency):
        raise Failed(f"the canary failed: {reason}")
    return f"{requests:.0f} requests, {errors:.0f} errors, {1000 * (latency or 0):.0f} ms on average"
