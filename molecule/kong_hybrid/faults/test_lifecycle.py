# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every entity type converges at each stage of its lifecycle, with and without a database."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

import yaml

from molecule.kong_database.conftest import Gateway, run
from tests.runs import assert_succeeded

#: By stage: the name of the entities, and the number that their attributes derive from. With 0, Kong's defaults apply.
STAGES = {"created": ("one", 1), "changed": ("one", 2), "reset": ("one", 0), "renamed": ("two", 0), "deleted": ("", 0)}
LISTS = ("services", "routes", "upstreams", "consumers", "plugins", "acls", "certificates", "snis")
CREDENTIALS = ("key-auths", "basic-auths", "hmac-auths", "jwts")


def optional(number: int, **attributes: Any) -> dict[str, Any]:
    return attributes if number else {}


def declared(name: str, number: int, pem: dict[str, str]) -> dict[str, dict[str, Any]]:
    limit = {"request-size-limiting": optional(number, allowed_payload_size=number)}
    route = {"paths": [f"/{name}"], "plugins": limit, **optional(number, regex_priority=number)}
    service = {
        "to": {f"http://127.0.0.1:{8097 + (number or 1)}": 10 * (number or 10)},
        "routes": {name: route},
        "plugins": limit,
        **optional(number, read_timeout=1000 * number, upstream={"slots": 100 * number}),
    }
    consumer = {
        "groups": [f"group-{number}"] if number else [],
        "plugins": {"rate-limiting": {"minute": 100, "policy": "local", **optional(number, hour=1000 * number)}},
        "keyauth_credentials": [{"key": f"Lifecycle-Key-{number}"}],
        "basicauth_credentials": [{"username": "lifecycle", "password": f"Lifecycle-Password-{number}"}],
        "hmacauth_credentials": [{"username": "lifecycle", "secret": f"Lifecycle-Secret-{number}"}],
        "jwt_secrets": [{"key": "lifecycle", "secret": f"Lifecycle-Token-{number}"}],
        **optional(number, custom_id=f"id-{number}"),
    }
    certificate = {"names": [f"n{number}.example.org"], **pem}
    return {
        "kong_services": {name: service},
        "kong_consumers": {name: consumer},
        "kong_certificates": {name: certificate},
    }


def expected(name: str, number: int) -> list[tuple[str, str, list[Any]]]:
    """Return rows of an Admin API path, an attribute, and its expected value for each entity at that path."""
    size = [number or 128]
    return [
        (f"/services/{name}", "read_timeout", [1000 * number or 60000]),
        (f"/routes/{name}", "regex_priority", [number]),
        (f"/routes/{name}", "paths", [[f"/{name}"]]),
        (f"/upstreams/{name}", "slots", [100 * number or 10000]),
        (f"/upstreams/{name}/targets", "target", [f"127.0.0.1:{8097 + (number or 1)}"]),
        (f"/upstreams/{name}/targets", "weight", [10 * number or 100]),
        (f"/services/{name}/plugins", "allowed_payload_size", size),
        (f"/routes/{name}/plugins", "allowed_payload_size", size),
        (f"/consumers/{name}", "custom_id", [f"id-{number}" if number else None]),
        (f"/consumers/{name}/plugins", "hour", [1000 * number or None]),
        (f"/consumers/{name}/acls", "group", [f"group-{number}"] if number else []),
        (f"/consumers/{name}/key-auth", "key", [f"Lifecycle-Key-{number}"]),
        (f"/consumers/{name}/basic-auth", "username", ["lifecycle"]),
        (f"/consumers/{name}/hmac-auth", "secret", [f"Lifecycle-Secret-{number}"]),
        (f"/consumers/{name}/jwt", "secret", [f"Lifecycle-Token-{number}"]),
        ("/certificates", "snis", [[f"n{number}.example.org"]]),
    ]


def values(gate: Gateway, host: str, path: str, attribute: str) -> list[Any]:
    response = gate.admin(host, path)
    return [(entity.get("config") or entity)[attribute] for entity in response.get("data", [response])]


def counts(gate: Gateway, host: str) -> dict[str, int]:
    return {kind: len(gate.admin(host, f"/{kind}")["data"]) for kind in (*LISTS, *CREDENTIALS)}


def test_every_type_converges_at_every_stage(gate: Gateway, front: Gateway, tmp_path: Path) -> None:
    command = (
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout key -out certificate"
    )
    subprocess.run(command.split(), cwd=tmp_path, check=True, capture_output=True)
    pem = {name: (tmp_path / name).read_text(encoding="ascii") for name in ("certificate", "key")}
    site = yaml.safe_load((gate.lab.inventory / "group_vars/kong.yml").read_text(encoding="utf-8"))
    hosts = (gate.hosts[0], front.hosts[0])
    entity_counts = {"before": [counts(gate, host) for host in hosts]}
    for stage, (name, number) in STAGES.items():
        variables = declared(name, number, pem) if name else {}
        merged = {key: site.get(key, {}) | extra for key, extra in variables.items()}
        (tmp_path / "declared.json").write_text(json.dumps(merged), encoding="utf-8")
        result = run(gate, "site", "--diff", "-e", f"@{tmp_path}/declared.json")
        assert "Lifecycle-" not in assert_succeeded(result) + result.stderr, stage
        for host in hosts:
            for path, attribute, expected_values in expected(name, number) if name else ():
                assert values(gate, host, path, attribute) == expected_values, (stage, host, path)
        if stage in ("reset", "renamed", "deleted"):
            entity_counts[stage] = [counts(gate, host) for host in hosts]
    assert entity_counts["renamed"] == entity_counts["reset"]
    assert entity_counts["deleted"] == entity_counts["before"]
