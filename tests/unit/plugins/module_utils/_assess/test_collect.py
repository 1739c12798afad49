# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host assessment: parsing command output and reading files on this machine."""

from __future__ import annotations

import json
import os
import socket
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._assess import (
    collect,
    data,
    firewall,
    host_access,
    listening,
    modified_files,
)
from ansible_collections.holdfast.platform.plugins.module_utils._bundle.store import Store

SS_OUTPUT = """\
udp   UNCONN 0      0      127.0.0.11:57874 0.0.0.0:*
udp   UNCONN 0      0      127.0.0.53%lo:53 0.0.0.0:* users:(("systemd-resolve",pid=7,fd=13))
tcp   LISTEN 0      511    0.0.0.0:6379 0.0.0.0:* users:(("redis-server",pid=60,fd=6),("redis-server",pid=61,fd=6))
tcp   LISTEN 0      511    [::]:6379 [::]:* users:(("redis-server",pid=60,fd=7))
tcp   LISTEN 0      4096   *:9100 *:* users:(("prometheus-node",pid=62,fd=3))
"""


def test_listeners_are_parsed_with_address_port_and_unit() -> None:
    found = listening.parse(SS_OUTPUT, {"7": "systemd-resolved.service", "60": "redis-server.service"}.get)
    assert [tuple(entry.values()) for entry in found] == [
        ("udp", "127.0.0.53", 53, "systemd-resolve", "systemd-resolved.service"),
        ("tcp", "0.0.0.0", 6379, "redis-server", "redis-server.service"),  # noqa: S104
        ("tcp", "::", 6379, "redis-server", "redis-server.service"),
        ("tcp", "*", 9100, "prometheus-node", None),
    ]


def test_innermost_unit_is_read_from_the_cgroup_path() -> None:
    groups = "9:name=systemd:/\n0::/system.slice/system-postgresql.slice/postgresql@17-main.service\n"
    assert listening.UNIT.findall(groups) == ["postgresql@17-main.service"]
    assert listening.UNIT.findall("0::/system.slice/docker.service/x.scope\n")[-1] == "x.scope"
    assert listening.unit_of("0") == ""


def chain(table: str, name: str, **base: object) -> dict[str, object]:
    return {"chain": {"family": "ip", "table": table, "name": name, **base}}


def rule(table: str, name: str, *expressions: object) -> dict[str, object]:
    return {"rule": {"family": "ip", "table": table, "chain": name, "expr": list(expressions)}}


def test_default_drop_is_detected_from_policy_rule_or_jump() -> None:
    ruleset: list[dict[str, object]] = [{"metainfo": {}}]
    for name in ("filter", "nat", "far", "empty", "ring", "pods", "open"):
        ruleset.append({"table": {"family": "ip", "name": name}})
    ruleset += [
        chain("filter", "INPUT", type="filter", hook="input", policy="accept"),
        chain("filter", "FORWARD", type="filter", hook="forward", policy="drop"),
        rule("filter", "INPUT", {"match": {}}, {"accept": None}),
        chain("nat", "post", type="nat", hook="postrouting", policy="accept"),
        rule("nat", "post", {"masquerade": None}),
        chain("far", "in", type="filter", hook="input", policy="accept"),
        chain("far", "end"),
        rule("far", "in", {"counter": {}}, {"jump": {"target": "end"}}),
        rule("far", "end", {"xt": {"type": "target", "name": "REJECT"}}),
        chain("ring", "in", type="filter", hook="input", policy="accept"),
        rule("ring", "in", {"goto": {"target": "in"}}),
        chain("pods", "in", type="filter", hook="input", policy="accept"),
        chain("pods", "none"),
        rule("pods", "in", {"match": {}}, {"drop": None}),
        rule("pods", "in", None, {"xt": {"type": "target", "name": "DROP"}}),
        rule("pods", "in", {"xt": {"type": "match", "name": "mark"}}, {"jump": {"target": "none"}}),
        rule("pods", "none", {"reject": None}),
        chain("open", "in", type="filter", hook="input", policy="accept"),
        rule("open", "in", {"counter": {}}, {"accept": None}),
        rule("open", "in", {"drop": None}),
    ]
    found = {entry["name"]: entry for entry in firewall.tables(ruleset, "flush ruleset\ntable ip nat {\n}\n")}
    assert {name: (entry["drops"], entry["translates"], entry["configured"]) for name, entry in found.items()} == {
        "filter": (["forward"], False, False),
        "nat": ([], True, True),
        "far": (["input"], False, False),
        "ring": ([], False, False),
        "pods": ([], False, False),
        "open": ([], False, False),
    }
    assert json.dumps(list(found.values()))  # the result must be JSON-serializable


def test_firewalld_trailing_reject_rules_count_as_default_drop() -> None:
    """Output of `nft -j list ruleset` for Debian's default firewalld 2.3.1, with most chains removed."""
    ruleset = json.loads(Path(__file__).with_name("firewalld.json").read_text(encoding="utf-8"))["nftables"]
    assert [(entry["name"], entry["drops"]) for entry in firewall.tables(ruleset, "")] == [("firewalld", ["input"])]


def test_tables_from_included_nftables_files_count_as_configured(tmp_path: Path) -> None:
    for name, text in {
        "nftables.conf": f'include "{tmp_path}/rules/*.conf"\ninclude "./nftables.d/*.nft"\n# include "old"\n',
        "rules/nat.conf": 'table nat {\n}\ninclude "rules/*"\ninclude "none"\n',
        "rules/more": "add table ip6 raw\n",
        "nftables.d/kept.nft": "table inet kept {\n}\n",
        "old": "table inet old {\n}\n",
    }.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    text = firewall.read_replaced_config(tmp_path / "nftables.conf")
    ruleset: list[dict[str, object]] = []
    for family, name in (("ip", "nat"), ("ip6", "nat"), ("ip6", "raw"), ("inet", "kept"), ("inet", "old")):
        entry = {"family": family, "table": name, "name": "in", "hook": "input", "type": "filter", "policy": "drop"}
        ruleset += [{"table": {"family": family, "name": name}}, {"chain": entry}]
    found = [(entry["family"], entry["name"]) for entry in firewall.tables(ruleset, text) if entry["configured"]]
    assert found == [("ip", "nat"), ("ip6", "raw")]
    assert firewall.read_replaced_config(tmp_path / "none") == ""


def test_conffile_checksums_and_owning_packages_are_parsed() -> None:
    first, second, third = (f"{number:032}" for number in (1, 2, 3))
    listing = f"haproxy\n /etc/haproxy/haproxy.cfg {first}\n\nadduser\n /etc/a b {second} obsolete\n"
    ucf = f"{third}  /etc/chrony/chrony.conf\n"
    assert modified_files.packaged_checksums(listing, ucf) == {
        "/etc/haproxy/haproxy.cfg": {first},
        "/etc/a b": {second},
        "/etc/chrony/chrony.conf": {third},
    }
    assert modified_files.owners(listing)["/etc/haproxy/haproxy.cfg"] == "haproxy"


def test_data_directories_are_found_by_marker_files(tmp_path: Path) -> None:
    for place in ("17/main", "17/holdfast", "17/drill"):
        (tmp_path / "pg" / place / "base").mkdir(parents=True)
        (tmp_path / "pg" / place / "PG_VERSION").write_text("17\n", encoding="utf-8")
        (tmp_path / "pg" / place / "base/1").write_text("x" * 97, encoding="utf-8")
    os.utime(tmp_path / "pg/17/main/base/1", (9e8, 2e9))
    found = data.find(["/pg/*/*/PG_VERSION", "/redis/dump.rdb"], tmp_path)
    assert found == {"/pg/17/main": {"bytes": 100, "files": 2, "written": 2_000_000_000}}


def test_disk_space_is_read_from_the_mount_of_the_data_path() -> None:
    [(place, found)] = data.space(["/proc/no-such-directory/*/x"]).items()
    assert (place, found["type"]) == ("/proc", "proc")
    mounts = data._mounts("36 35 98:0 / /a\\040b ro,noatime master:1 - ext4 /dev/x rw\n")  # noqa: SLF001
    assert mounts == {"/a b": {"type": "ext4", "read_only": True}}


def test_source_address_is_found_and_unknown_user_has_no_keys() -> None:
    assert host_access.source_addresses(["127.0.0.9"]) == {"127.0.0.9": "127.0.0.1"}
    assert host_access.has_keys("no-such-user") is False


def test_hosts_file_names_exclude_loopback_and_multicast() -> None:
    text = "127.0.1.1 db1\n::1 localhost\nfe00::0 ip6-localnet\nff02::1 all\n10.9.0.5 erp # old\n\n10.9.0.5 shop\n"
    assert collect.parse_hosts(text) == {"10.9.0.5": "erp shop"}


def test_proxy_variables_are_reported_without_their_values(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY"):
        monkeypatch.delenv(name, raising=False)
    assert collect.proxies(tmp_path / "none") == []
    (tmp_path / "environment").write_text(
        'LANG=C\nexport HTTPS_PROXY="http://ada:secret@127.0.0.1:9"\n', encoding="utf-8"
    )
    assert collect.proxies(tmp_path / "environment") == ["https_proxy"]


def test_only_services_with_an_applied_bundle_are_known(tmp_path: Path) -> None:
    assert collect.managed_services(tmp_path / "none") == []
    for name in ("redis", "begun"):
        Store(name, tmp_path).create()
    Store("redis", tmp_path).set_current({"generation": 1, "txid": "", "made": []})
    assert collect.managed_services(tmp_path) == ["redis"]


def test_local_assessment_reports_listeners_and_unmet_requirements(tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        requires = {"memory": 2**40}
        services = {"shop": {"data": [], "files": [str(tmp_path / "none")], "requires": requires}}
        report = collect.collect_facts(services, ["127.0.0.9"])
        port = server.getsockname()[1]
    assert [entry["address"] for entry in report["listening"] if entry["port"] == port] == ["127.0.0.1"]
    assert "MiB of memory" in report["lacks"]["shop"][0]
    assert report["written"] == {}
    assert [reason for reason in report["unseen"] if not reason.startswith(("tables: ", "sudoers: "))] == []
