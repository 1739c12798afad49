# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki.authority import PkiError
from ansible_collections.holdfast.platform.plugins.plugin_utils._pki.certificate_plan import Plan, read_plan

HOST = {"hostname": "data-a1", "domain": "lab.internal", "addresses": ["10.77.1.11"], "lifetime": "90d"}
LOCAL = ("localhost", "127.0.0.1")


def plan(declared: dict[str, Any], **overrides: Any) -> Plan:
    return read_plan(declared, **{**HOST, **overrides})


def test_full_declaration_sets_owner_names_usage_and_lifetime() -> None:
    result = plan({"sql": {"owner": "postgres", "group": "ssl", "usage": ["server"], "names": ["postgresql"]}})
    assert result.slots == {"sql": {"owner": "postgres", "group": "ssl"}}
    wanted = result.wanted["sql"]
    assert wanted.names == ("data-a1.lab.internal", "data-a1", "postgresql.lab.internal", "10.77.1.11", *LOCAL)
    assert wanted.usage == ("server",)
    assert wanted.lifetime == timedelta(days=90)


def test_owner_group_and_usage_have_defaults() -> None:
    result = plan({"a": {}, "b-c": {"owner": "etcd"}})
    assert result.slots == {"a": {"owner": "root", "group": "root"}, "b-c": {"owner": "etcd", "group": "etcd"}}
    assert result.wanted["a"].usage == ("server", "client")


@pytest.mark.parametrize(
    ("addresses", "address"),
    [
        (["10.77.1.11", "10.0.0.9"], "10.77.1.11"),
        ([None, "10.0.0.9"], "10.0.0.9"),
        ([None, "db1.example.org"], None),
        (["", None], None),
        (["fd00::1"], "fd00::1"),
    ],
)
def test_first_ip_address_among_the_candidates_becomes_a_san(addresses: list[str | None], address: str | None) -> None:
    names = plan({"a": {}}, addresses=addresses).wanted["a"].names
    assert names == ("data-a1.lab.internal", "data-a1", *([address] if address else []), *LOCAL)


@pytest.mark.parametrize(
    ("declared", "overrides", "message"),
    [
        ({}, {}, "certificates: neither the service's descriptor nor the task declares any"),
        ({"ca": {}}, {}, "certificates.ca: use lowercase letters, digits, _ and - for the name, and not 'ca'"),
        ({"../x": {}}, {}, "certificates.../x: use lowercase"),
        ({5: {}}, {}, "certificates.5: use lowercase"),
        ({"a": None}, {}, "certificates.a: must be a mapping"),
        ({"a": {"user": "x"}}, {}, "certificates.a: unknown key 'user'; valid keys are owner, group, usage, names"),
        (
            {"a": {"usage": ["signing"]}},
            {},
            "certificates.a.usage: 'signing' is unknown; valid values are server, client",
        ),
        ({"a": {"usage": "server"}}, {}, "certificates.a.usage: must be a list"),
        ({"a": {"names": "x"}}, {}, "certificates.a.names: must be a list"),
        ({"a": {}}, {"lifetime": "quarter"}, "lifetime: 'quarter' is not a duration"),
    ],
)
def test_invalid_certificate_declaration_is_rejected(
    declared: dict[str, Any], overrides: dict[str, Any], message: str
) -> None:
    with pytest.raises(PkiError) as error:
        plan(declared, **overrides)
    assert str(error.value).startswith(message)
