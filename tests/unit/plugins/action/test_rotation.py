# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rotation action, which keeps the journal, and the lookups that read it, including interrupted Ansible runs."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultSecret

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki.site_ca import fill_authority
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Policy, Secret
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.vault_files import Passwords, VaultFiles

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[4]
ROLES: dict[str, Any] = {
    "app": {
        "secret": "shop/app",
        "connection_limit": 7,
        "member_of": ["owners"],
        "settings": {"statement_timeout": "1s"},
    },
    "reader": {"password": "plain"},
}
LOOKUPS = {
    "accounts": "{{ lookup('holdfast.platform.accounts', 'postgresql', roles) }}",
    "leaving": "{{ lookup('holdfast.platform.accounts', 'postgresql', roles, drained=true) }}",
    "used": "{{ lookup('holdfast.platform.credentials', given) }}",
    "tried": "{{ lookup('holdfast.platform.credentials', given, phase='verified', version='next') }}",
    "own": "{{ lookup('holdfast.platform.accounts', 'postgresql', {'pool': {'secret': 'shop/app', 'own': true}}) }}",
    "user": "{{ lookup('holdfast.platform.user', 'shop/app', 'pool') }}",
    "users": "{{ lookup('holdfast.platform.user', 'shop/app', 'pool', all=true) }}",
    "others": "{{ query('holdfast.platform.secret', 'shop/app', version='others') }}",
    "rotating": "{{ lookup('holdfast.platform.rotating', 'shop', 'added') }}",
    "refused": "{{ lookup('holdfast.platform.credentials', given, phase='retired', version='retired') }}",
}


class Site:
    """An inventory of one local host, with one secret that rotates between alternating users."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        (directory / "password").write_text("sesame\n", encoding="utf-8")
        settings = {
            "secrets_vault_password_file": str(directory / "password"),
            "site_secrets": {"shop": {"app": {"rotation": "alternate"}, "salt": {"rotation": "none"}}},
            "roles": ROLES,
            "given": [{"secret": "shop/app"}],
            "credentials_files": [{"secret": "shop/{{ 'app' }}"}, {"secret": "shop/salt"}],
        }
        hosts = {"db1": {"ansible_connection": "local"}}
        (directory / "hosts.yml").write_text(yaml.safe_dump({"all": {"vars": settings, "hosts": hosts}}))
        with self.store.transaction("shop") as stored:
            stored["app"] = Secret("old-password", "2026-01-01T00:00:00Z", policy=Policy(rotation="alternate"))
            stored["salt"] = Secret("salt", "2026-01-01T00:00:00Z", policy=Policy(rotation="none"))

    @property
    def store(self) -> VaultFiles:
        loader = DataLoader()
        loader.set_vault_secrets([("default", VaultSecret(b"sesame"))])
        return VaultFiles(self.directory / "secrets", Passwords(loader))

    @property
    def secret(self) -> Secret:
        return self.store.read("shop")["app"]

    def run(self, *steps: dict[str, Any], check: bool = False) -> tuple[list[dict[str, Any]], str]:
        """Run the steps in one play and evaluate the lookups after each. Return their results and the full output."""
        out = self.directory / "out"
        out.unlink(missing_ok=True)
        tasks: list[dict[str, Any]] = []
        for step in steps:
            tasks += [
                {"holdfast.platform.rotation": step, "register": "result"},
                {
                    "ansible.builtin.shell": f"cat >> {out}",
                    "args": {"stdin": "{{ found | to_json }}"},
                    "vars": {"found": {**LOOKUPS, "result": "{{ result }}"}},
                    "check_mode": False,
                    "no_log": True,
                },
            ]
        playbook = self.directory / "play.yml"
        playbook.write_text(yaml.safe_dump([{"hosts": "all", "gather_facts": False, "tasks": tasks}]), encoding="utf-8")
        argv = [sys.executable, "-m", "ansible", "playbook", "-vvv", "--diff", "-i", str(self.directory / "hosts.yml")]
        process = subprocess.run(  # noqa: S603 - trusted arguments
            [*argv, *(["--check"] if check else []), str(playbook)],
            env={**os.environ, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_STDOUT_CALLBACK": "default"},
            capture_output=True,
            encoding="utf-8",
            check=False,
        )
        results = [json.loads(line) for line in out.read_text().splitlines()] if out.exists() else []
        return results, process.stdout + process.stderr


@pytest.fixture
def site(tmp_path: Path) -> Site:
    return Site(tmp_path)


def phase(name: str) -> tuple[dict[str, str], dict[str, str]]:
    return {"state": "entered", "phase": name}, {"state": "finished", "phase": name}


BEGIN = {"state": "started", "secrets": ["shop/app"]}


def test_lookups_follow_each_phase_of_a_complete_rotation(site: Site) -> None:
    steps = [step for name in ("added", "verified", "switched", "drained", "retired") for step in phase(name)]
    results, output = site.run(BEGIN, *steps, {"state": "closed"})
    new = site.secret.current
    assert site.secret == Secret(new, site.secret.created, policy=Policy(rotation="alternate"), slot="b")
    assert len(results) == 12, output
    names = [
        "started",
        *(
            f"{state} {name}"
            for name in ("added", "verified", "switched", "drained", "retired")
            for state in ("entered", "finished")
        ),
    ]
    by_step = dict(zip([*names, "closed"], results, strict=True))

    def logins(step: str) -> dict[str, Any]:
        accounts = by_step[step]["accounts"]
        assert accounts["reader"] == {"password": "plain"}
        assert accounts["app"] == {"member_of": ["owners"], "login": False}
        for name in ("app_a", "app_b"):
            assert accounts[name]["connection_limit"] == 7
            assert accounts[name]["member_of"] == ["app"]
            assert accounts[name]["settings"] == {"role": "app", "statement_timeout": "1s"}
        return {name: accounts[name].get("password") for name in accounts if accounts[name].get("login")}

    for step in names[:9]:
        assert logins(step) == {"app_a": "old-password", "app_b": new}, step
    assert logins("entered retired") == logins("closed") == {"app_b": new}
    at_added, at_retired = by_step["finished added"], by_step["entered retired"]
    assert at_added["own"] == {
        "pool": {"password": "old-password", "login": True},
        "pool_b": {"password": new, "login": True, "member_of": ["pool"]},
    }
    assert {name: entry["login"] for name, entry in at_retired["own"].items()} == {"pool": False, "pool_b": True}
    assert (at_added["user"], at_retired["user"], by_step["closed"]["user"]) == ("pool", "pool_b", "pool_b")
    assert at_added["users"] == [{"name": "pool", "password": "old-password"}, {"name": "pool_b", "password": new}]
    assert at_retired["users"] == [{"name": "pool", "former": "old-password"}, {"name": "pool_b", "password": new}]
    assert by_step["closed"]["users"] == [{"name": "pool"}, {"name": "pool_b", "password": new}]
    assert (at_added["others"], at_retired["others"], by_step["closed"]["others"]) == ([new], ["old-password"], [])
    assert [step for step in by_step if by_step[step]["rotating"]] == ["started", "entered added"]
    for step in by_step:
        before = step in names[:5]
        assert by_step[step]["used"][0]["user"] == ("app_a" if before else "app_b"), step
        assert by_step[step]["used"][0]["password"] == ("old-password" if before else new), step
        assert bool(by_step[step]["tried"]) == (step in ("finished added", "entered verified")), step
        assert by_step[step]["leaving"] == (["app_a"] if step in ("finished switched", "entered drained") else []), step
        assert bool(by_step[step]["refused"]) == (step == "entered retired"), step
    assert by_step["entered verified"]["tried"][0]["user"] == "app_b"
    assert by_step["entered retired"]["refused"][0] == {
        "secret": "shop/app",
        "user": "app_a",
        "password": "old-password",
    }
    assert by_step["closed"]["result"]["rotations"][0]["secret"] == "shop/app"
    for value in ("old-password", new):
        assert value not in output


def test_secrets_of_a_lost_host_are_rotated_or_reported_as_manual(site: Site) -> None:
    with site.store.transaction("pki") as stored:
        fill_authority(stored, "north", datetime.now(UTC))
    results, output = site.run({"state": "started", "lost": "db1"})
    started = [line["secret"] for line in results[0]["result"]["rotations"]]
    assert started == [f"pki/{n}_{p}" for n in ("intermediate", "root") for p in ("certificate", "key")] + ["shop/app"]
    assert "db1 also had access to shop/salt, which you must change manually" in " ".join(output.split())
    assert "db2: is not in this inventory" in site.run({"state": "started", "lost": "db2"})[1]


def test_all_secrets_are_rotated_or_reported_as_manual_and_can_be_aborted(site: Site) -> None:
    with site.store.transaction("pki") as stored:
        fill_authority(stored, "north", datetime.now(UTC))
    results, output = site.run({"state": "started", "all": True}, {"state": "aborted", "all": True})
    expected = [f"pki/{n}_{p}" for n in ("intermediate", "root") for p in ("certificate", "key")] + ["shop/app"]
    for result, back in zip(results, (False, True), strict=True):
        assert {line["secret"]: line["back"] for line in result["result"]["rotations"]} == dict.fromkeys(expected, back)
    assert "the site also has shop/salt, which you must change manually" in " ".join(output.split())


def test_a_named_secret_is_rotated_with_those_that_are_due(site: Site) -> None:
    results, output = site.run(BEGIN | {"due": True})
    assert [line["secret"] for line in results[0]["result"]["rotations"]] == ["shop/app"], output


@pytest.mark.parametrize(("group", "exposed"), [("kubernetes_node", True), ("others", False)])
def test_a_lost_node_exposes_the_credentials_of_all_namespaces(site: Site, group: str, exposed: bool) -> None:
    with site.store.transaction("pki") as stored:
        fill_authority(stored, "north", datetime.now(UTC))
    inventory = yaml.safe_load((site.directory / "hosts.yml").read_text())
    del inventory["all"]["vars"]["credentials_files"]
    control = {"ansible_connection": "local", "kubernetes_apps_credentials": [{"secret": "shop/app"}]}
    inventory["all"]["children"] = {group: {"hosts": {"db1": {}}}, "kubernetes_apps": {"hosts": {"z-control": control}}}
    (site.directory / "hosts.yml").write_text(yaml.safe_dump(inventory))
    results, output = site.run({"state": "started", "lost": "db1"})
    assert ("shop/app" in [line["secret"] for line in results[0]["result"]["rotations"]]) is exposed, output


def test_interrupted_rotation_is_resumed_by_the_next_run(site: Site) -> None:
    site.run(BEGIN, *phase("added"), phase("verified")[0])
    started = site.secret
    results, output = site.run(BEGIN, *phase("verified"), phase("switched")[0])
    assert len(results) == 4, output
    assert site.secret.current == started.next
    assert results[0]["result"]["rotations"][0]["next_phase"] == "verified"
    assert site.secret.journal is not None
    assert started.journal is not None
    assert site.secret.journal.id == started.journal.id


def test_second_controller_is_refused_unless_it_breaks_the_lock(site: Site) -> None:
    site.run(BEGIN)
    with site.store.transaction("shop") as stored:
        journal = stored["app"].journal
        assert journal is not None
        stored["app"] = replace(
            stored["app"], journal=replace(journal, controller="bob@desk, process 1", until="2126-01-01T00:00:00Z")
        )
    before = site.secret
    results, output = site.run(BEGIN)
    assert not results
    assert "shop/app: bob@desk, process 1 is already rotating it, in the phase after 'prepared'" in output
    assert site.secret == before
    results, _ = site.run({**BEGIN, "take_over": True})
    assert results[0]["result"]["changed"]


def test_aborted_rotation_rolls_back_to_the_old_secret(site: Site) -> None:
    before = site.secret
    site.run(BEGIN, *(step for name in ("added", "verified", "switched") for step in phase(name)))
    assert site.secret.current != "old-password"
    steps = [step for name in ("switched", "drained", "retired") for step in phase(name)]
    results, output = site.run({"state": "aborted", "secrets": ["shop/app"]}, *steps, {"state": "closed"})
    assert site.secret == before, output
    assert [step["leaving"] for step in results[2:5]] == [["app_b"], ["app_b"], []]


def test_check_mode_writes_nothing_and_rejects_unrotatable_secrets(site: Site) -> None:
    before = site.secret
    results, output = site.run(BEGIN, phase("added")[0], check=True)
    assert results[0]["result"]["changed"], output
    assert site.secret == before
    results, output = site.run({"state": "started", "secrets": ["shop/salt"]}, check=True)
    assert not results
    assert "shop/salt: is never rotated (rotation: none); secrets that can be rotated: shop/app" in output


def test_listing_shows_rotation_progress_without_secret_values(site: Site) -> None:
    results, _ = site.run(BEGIN, {"state": "listed"})
    result = results[1]["result"]
    assert [line["secret"] for line in result["rotations"]] == ["shop/app", "shop/salt"]
    assert result["table"][0].split() == ["secret", "kind", "age", "next", "rotation", "in", "progress"]
    assert "'prepared' done, 'added' next" in result["table"][1]
    assert "old-password" not in json.dumps(result)


def test_ca_keys_and_certificates_rotate_and_roll_back_together(site: Site) -> None:
    with site.store.transaction("pki") as stored:
        fill_authority(stored, "lab", datetime.now(UTC))
    before = dict(site.store.read("pki"))
    begin = {"state": "started", "secrets": ["pki/ca"]}
    assert site.run(begin, check=True)[0][0]["result"]["changed"]
    assert site.store.read("pki") == before
    results, output = site.run({"state": "started", "secrets": ["pki/root_key"]})
    assert not results
    assert "pki/root_key: is part of the CA; specify pki/ca or pki/intermediate to rotate it" in output
    site.run(begin, *phase("added"))
    started = dict(site.store.read("pki"))
    site.run(begin, {"state": "started", "due": True}, *phase("verified"), phase("switched")[0])
    after = site.store.read("pki")
    assert {name: secret.current for name, secret in after.items()} == {n: s.next for n, s in started.items()}
    assert {name: secret.previous for name, secret in after.items()} == {n: s.current for n, s in before.items()}
    results, output = site.run({"state": "started", "secrets": ["pki/intermediate"]})
    assert not results
    assert "pki/intermediate: a rotation of pki/root_certificate, " in output
    steps = [step for name in ("switched", "drained", "retired") for step in phase(name)]
    results, output = site.run({"state": "aborted", "secrets": ["pki/ca"]}, *steps, {"state": "closed"})
    assert site.store.read("pki") == before, output
    for secret in (*before.values(), *after.values()):
        assert secret.current not in output
