# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The templates of the postgresql role, rendered with its settings."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml
from jinja2 import Environment

from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import listed

ROLE = Path(__file__).parents[3] / "roles/postgresql"
DEFAULTS = yaml.safe_load((ROLE / "defaults/main.yml").read_text(encoding="utf-8"))
SECONDS = {"s": 1, "m": 60, "h": 3600, "d": 86400}


def _line(template: str, start: str, **values: object) -> str:
    """Render the only template line that begins with `start`, and return the rest of that line."""
    text = (ROLE / "templates/etc" / template).read_text(encoding="utf-8")
    text = text.partition("\nfrontend checks\n")[0]  # the remaining sections carry no client traffic
    (line,) = (line.strip() for line in text.splitlines() if line.strip().startswith(start))
    environment = Environment(autoescape=False)  # noqa: S701
    environment.filters["holdfast.platform.listed"] = listed
    return environment.from_string(line).render(DEFAULTS | values).removeprefix(start).strip()


@pytest.mark.parametrize(
    ("ttl", "loop_wait", "retry_timeout"), [(12, 2, 5), (10, 1, 3), (10, 4, 3), (30, 10, 10), (20, 10, 5)]
)
def test_watchdog_margin_leaves_patroni_time_to_stop_the_server(ttl: int, loop_wait: int, retry_timeout: int) -> None:
    """patroni.readthedocs.io, Watchdog support: ttl - safety_margin - loop_wait - retry_timeout."""
    times = {"postgresql_ttl": ttl, "postgresql_loop_wait": loop_wait, "postgresql_retry_timeout": retry_timeout}
    margin = int(_line("patroni/config.yml.j2", "safety_margin:", **times))
    assert margin >= 1
    assert ttl - margin - loop_wait - retry_timeout >= 2


@pytest.mark.parametrize("side", ["client", "server"])
def test_haproxy_timeouts_allow_long_running_statements(side: str) -> None:
    match = re.fullmatch(r"(\d+)([smhd])", _line("haproxy/haproxy.cfg.j2", f"timeout {side}"))
    assert match is not None
    assert int(match[1]) * SECONDS[match[2]] > 7 * SECONDS["d"]


def test_pgbouncer_ignores_common_and_configured_startup_parameters() -> None:
    ignored = _line("pgbouncer/pgbouncer.ini.j2", "ignore_startup_parameters =").split(",")
    assert {"extra_float_digits", "search_path", "statement_timeout"} <= set(ignored)
    configured = _line(
        "pgbouncer/pgbouncer.ini.j2", "ignore_startup_parameters =", postgresql_pool_ignored_parameters=["geqo"]
    )
    assert configured == "extra_float_digits,geqo"
