# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import subprocess
from datetime import UTC, datetime
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import authority
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.lost_secrets import (
    QUERY_COMMAND,
    HostState,
    losses,
    parse_output,
)

ROOTS = [authority.make_root(name, datetime.now(UTC)).certificate for name in ("north", "north again")]
CA = x509.load_pem_x509_certificate(ROOTS[0].encode()).fingerprint(hashes.SHA256()).hex()[:12]


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({}, HostState()),
        ({"ca.crt": ROOTS[0]}, HostState(CA, frozenset({"base"}))),
        ({"ca.crt": "".join(ROOTS)}, HostState(CA, frozenset({"base"}))),
        ({"ca.crt": "-----BEGIN CERTIFICATE-----\nrubbish"}, HostState("unreadable", frozenset({"base"}))),
        ({"pki/etcd/ca.crt": ROOTS[0]}, HostState(CA, frozenset({"base", "pki", "etcd"}))),
        (
            {"ca.crt": ROOTS[0], "backup-store/host_key": "", "pki/etcd/ca.crt": ROOTS[0]},
            HostState(CA, frozenset({"base", "backup_store", "pki", "etcd"})),
        ),
    ],
)
def test_probe_reads_the_ca_fingerprint_and_services_of_a_host(
    tmp_path: Path, files: dict[str, str], expected: HostState
) -> None:
    """Run the shell probe against a local directory, as it runs on a host."""
    config_dir = tmp_path / "holdfast"
    for name, text in files.items():
        (config_dir / name).parent.mkdir(parents=True, exist_ok=True)
        (config_dir / name).write_text(text, encoding="utf-8")
    probe = QUERY_COMMAND.replace("/etc/holdfast", str(config_dir))
    assert (
        parse_output(subprocess.run(["/bin/sh", "-c", probe], capture_output=True, text=True, check=True).stdout)
        == expected
    )


NEW = HostState()
OLD = HostState("4f6a9c01be27", frozenset({"base", "etcd"}))
DOWN = HostState(silent="does not respond: timed out")
ALL = {"base": "s/base.yml", "etcd": "s/etcd.yml", "pki": "s/pki.yml", "shop": "s/shop.yml"}


@pytest.mark.parametrize(
    ("host_states", "missing", "names"),
    [
        pytest.param({"db1": NEW, "db2": NEW}, ALL, [], id="a new site"),
        pytest.param({}, ALL, [], id="no host"),
        pytest.param({"db1": OLD, "db2": OLD}, ALL, ["secrets/4f6a9c01be27"], id="a deployed site"),
        pytest.param({"db1": NEW, "db2": OLD}, ALL, ["secrets/4f6a9c01be27"], id="a new host beside an old one"),
        pytest.param({"db1": NEW, "db2": DOWN}, ALL, ["secrets/db2"], id="an unreachable host may know the CA"),
        pytest.param(
            {"db1": OLD, "db2": DOWN},
            ALL,
            ["secrets/db2", "secrets/4f6a9c01be27"],
            id="unreachable host and known CA are both reported",
        ),
        pytest.param(
            {"db1": OLD, "db2": HostState("0", frozenset())}, ALL, ["secrets/0", "secrets/4f6a9c01be27"], id="two CAs"
        ),
        pytest.param({"db1": OLD}, {"pki": "s/pki.yml"}, ["secrets/4f6a9c01be27"], id="only the CA is missing"),
        pytest.param(
            {"db1": OLD},
            {"etcd": "s/etcd.yml"},
            ["secrets/4f6a9c01be27/etcd"],
            id="only a service's secrets are missing",
        ),
        pytest.param(
            {"db1": OLD}, {"base": "s/base.yml"}, ["secrets/4f6a9c01be27/base"], id="only the base secrets are missing"
        ),
        pytest.param({"db1": OLD}, {"redis": "s/redis.yml"}, [], id="a service that is new to the site"),
    ],
)
def test_missing_secrets_are_losses_only_if_a_host_may_use_them(
    host_states: dict[str, HostState], missing: dict[str, str], names: list[str]
) -> None:
    assert [loss.name for loss in losses(host_states, missing, "pki")] == names


def test_loss_message_names_the_file_and_at_most_three_hosts() -> None:
    hosts = {f"db{number}": OLD for number in range(1, 6)}
    (loss,) = losses(hosts, ALL, "pki")
    assert loss.what.startswith(
        "s/pki.yml: missing, but a CA is installed on db1, db2, db3 and 2 more, so this site is already deployed;"
    )
