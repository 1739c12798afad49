# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Application access, shard placement and file permissions of a deployed cluster."""

from __future__ import annotations

import pytest

from molecule.elasticsearch.conftest import MEMBERS, Search


@pytest.mark.parametrize("host", MEMBERS)
def test_a_document_indexed_on_one_member_is_found_on_the_others(search: Search, host: str) -> None:
    order = {"item": f"from {host}", "placed": "2026-12-20T10:00:00Z"}
    write = f"/orders-2026/_doc/{host}?refresh=true&wait_for_active_shards=2"
    status, response = search.app_request(write, "PUT", order, host=host, login=search.shop)
    assert status in (200, 201), response
    assert response["_shards"] == {"total": 2, "successful": 2, "failed": 0}
    for other in MEMBERS:
        query = {"query": {"term": {"item": f"from {host}"}}}
        status, response = search.app_request("/orders-2026/_search", "POST", query, host=other, login=search.shop)
        assert status == 200, response
        assert [hit["_source"] for hit in response["hits"]["hits"]] == [order]


def test_an_application_can_access_only_its_own_indices(search: Search) -> None:
    user, password = search.shop
    assert search.app_request("/holdfast-verify/_search", login=(user, password))[0] == 403
    assert search.app_request("/_security/user", login=(user, password))[0] == 403
    assert search.app_request("/orders-2026/_search", login=(user, f"{password}x"))[0] == 401


def test_copies_of_a_shard_are_in_different_zones(search: Search) -> None:
    shards = search.admin_get("/_cat/shards?format=json&h=index,shard,node,state")
    nodes_by_shard: dict[tuple[str, str], list[str]] = {}
    for shard in shards:
        assert shard["state"] == "STARTED", shard
        nodes_by_shard.setdefault((shard["index"], shard["shard"]), []).append(shard["node"])
    assert ("holdfast-verify", "0") in nodes_by_shard
    assert all(len(set(nodes)) == len(nodes) == 2 for nodes in nodes_by_shard.values()), nodes_by_shard


@pytest.mark.parametrize("host", MEMBERS)
def test_secrets_are_readable_only_by_their_owners(search: Search, host: str) -> None:
    directory = "/etc/elasticsearch"
    output = search.lab.run(
        host, f"stat -c '%a %U %G' {directory} {directory}/{{users,elasticsearch.yml,pki/elasticsearch.key}}"
    )
    assert output.splitlines() == [
        "2750 root elasticsearch",
        *["640 root elasticsearch"] * 2,
        "600 elasticsearch elasticsearch",
    ]
    grep = "grep -rlF -f /dev/stdin /etc /root /usr/local /var/lib/holdfast /var/log/elasticsearch; true"
    assert search.lab.run(host, grep, search.admin[1]) == "", "the administrator's password is in a file"


def test_the_jvm_uses_a_truststore_only_for_a_declared_ca(search: Search) -> None:
    store, declared = "/etc/elasticsearch/truststore", search.lab.inventory / "files/storage-ca.crt"
    for node in search.admin_get("/_nodes/jvm")["nodes"].values():
        assert (f"-Djavax.net.ssl.trustStore={store}" in node["jvm"]["input_arguments"]) == declared.exists()
    if declared.exists():
        export = f"echo | runuser -u elasticsearch -- keytool -exportcert -rfc -alias holdfast-0 -keystore {store}"
        certificate = "".join(declared.read_text(encoding="utf-8").split())
        assert certificate in "".join(search.lab.run(MEMBERS[0], export).split())
