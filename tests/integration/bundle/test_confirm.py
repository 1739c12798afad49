# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A change that could lock the controller out is confirmed over a new connection, or the host rolls it back."""

from __future__ import annotations

import base64
import hashlib

from tests.waiting import eventually

from .conftest import TREE, Host, Project

RULES = f"{TREE}/rules.nft"
STATE = "/var/lib/holdfast/bundles/test"
TIMER = "holdfast-bundle-test.timer"
# A separate table that is evaluated before the firewall's. Loading it is idempotent.
TABLE = """table inet holdfast_test
delete table inet holdfast_test
table inet holdfast_test {{
  chain input {{
    type filter hook input priority -10
    {rule}
  }}
}}
"""
DROP_NEW_SSH = "tcp dport 22 ct state new drop"
DROP_OTHER_PORT = "tcp dport 9 drop"
DROP_ALL_SSH = "tcp dport 22 drop"
CONFIRM_TIMEOUT = 30
SHORT_CONFIRM_TIMEOUT = 5  # for tests that expect a rollback


def apply(project: Project, rule: str, *arguments: str, **options: object):
    project.file(f"files{RULES}", TABLE.format(rule=rule))
    settings = {"confirm_within": CONFIRM_TIMEOUT, "activate": [["nft", "-f", RULES]], **options}
    return project.play("--timeout", "3", *arguments, **settings)


def assert_no_pending_rollback(host: Host) -> None:
    assert host.run(
        f"systemctl is-active {TIMER}; ls /etc/systemd/system | grep holdfast-bundle-test; true"
    ).split() == ["inactive"]
    state = host.run(f"ls -A {STATE}").split()
    assert not {"journal.json", "watch"} & set(state)


def test_confirmed_change_is_kept_and_rerun_starts_no_timer(project: Project, host: Host) -> None:
    checked = apply(project, "accept", "--check")
    run = apply(project, "accept")
    assert run.code == 0, run.output
    assert (checked.result["paths"], checked.result["effects"]) == (run.result["paths"], run.result["effects"])
    assert run.result["generation"] == 1
    assert run.result["round_trips"] == 2
    assert "accept" in host.run("nft list table inet holdfast_test")
    assert_no_pending_rollback(host)
    started = f"journalctl -q -u {TIMER} | grep -c Started"
    before = host.run(started)
    again = apply(project, "accept")
    assert (again.result["changed"], again.result["round_trips"]) == (False, 1)
    assert host.run(started) == before


def test_change_that_blocks_new_ssh_connections_is_rolled_back(project: Project, host: Host) -> None:
    """The existing connection survives, as with most firewalls. Only a new connection reveals the lockout."""
    assert apply(project, "accept").code == 0
    before = host.snapshot()
    run = apply(project, DROP_NEW_SSH, confirm_within=SHORT_CONFIRM_TIMEOUT)
    assert run.code != 0
    assert run.result["rolled_back"] is True
    assert run.result["changed"] is False
    assert "the host rolled back the change: nobody confirmed it in time" in run.result["msg"]
    assert host.snapshot() == before
    assert DROP_NEW_SSH not in host.run("nft list table inet holdfast_test")
    assert_no_pending_rollback(host)


def test_change_that_blocks_all_ssh_traffic_is_rolled_back(project: Project, host: Host) -> None:
    """Even the response to the first call is dropped."""
    assert apply(project, "accept").code == 0
    before = host.snapshot()
    run = apply(project, DROP_ALL_SSH, confirm_within=SHORT_CONFIRM_TIMEOUT)
    assert run.code != 0
    assert run.result["rolled_back"] is True
    assert host.snapshot() == before
    assert_no_pending_rollback(host)


def test_unconfirmed_first_generation_is_rolled_back(project: Project, host: Host) -> None:
    """There is no previous file to activate. The rollback still removes the new files."""
    host.run("nft add table inet holdfast_test")
    rule_off = [["sh", "-c", f"if test -e {RULES}; then nft -f {RULES}; else nft flush table inet holdfast_test; fi"]]
    run = apply(project, DROP_NEW_SSH, activate=rule_off, confirm_within=SHORT_CONFIRM_TIMEOUT)
    assert run.result["rolled_back"] is True
    assert host.snapshot() == {}
    assert_no_pending_rollback(host)


def test_failed_activate_command_rolls_back_immediately(project: Project, host: Host) -> None:
    assert apply(project, "accept").code == 0
    before = host.snapshot()
    run = apply(project, "no such statement")
    assert run.code != 0
    assert f"`nft -f {RULES}` exited with 1" in run.result["msg"]
    assert "byte for byte" in run.result["msg"]
    assert host.snapshot() == before
    assert_no_pending_rollback(host)


def test_host_timer_rolls_back_when_the_controller_dies(project: Project, host: Host) -> None:
    """The controller makes no further call. The host's timer fires and reactivates the previous rules."""
    assert apply(project, "accept").code == 0
    response = host.driver("call", unconfirmed(DROP_OTHER_PORT))
    assert response["confirm"]["seconds"] == 5
    assert DROP_OTHER_PORT in host.run("nft list table inet holdfast_test")
    assert host.run(f"systemctl is-active {TIMER}").strip() == "active"
    eventually(lambda: "accept" in host.run("nft list table inet holdfast_test"), 40, "the old rules are back")
    eventually(lambda: "journal.json" not in host.run(f"ls {STATE}"), 40, "the rollback is over")
    assert "accept" in host.read(RULES)
    late = host.driver("call", {"request": {"op": "confirm", "name": "test", "txid": "t1"}})
    assert late["rolled_back"] is True
    assert "nobody confirmed it in time" in late["refused"]
    assert_no_pending_rollback(host)


def test_next_run_rolls_back_without_waiting_for_the_timer(project: Project, host: Host) -> None:
    assert apply(project, "accept").code == 0
    host.driver("call", unconfirmed(DROP_OTHER_PORT, seconds=600))
    run = apply(project, "accept")
    assert run.code == 0
    assert run.result["recovered"] == "rolled back"
    assert run.result["changed"] is False
    assert "accept" in host.run("nft list table inet holdfast_test")
    assert_no_pending_rollback(host)


def test_rollback_timer_survives_a_reboot(project: Project, host: Host) -> None:
    """The host reboots before the change is confirmed. The timer starts again at boot."""
    assert apply(project, "accept").code == 0
    host.driver("call", unconfirmed(DROP_OTHER_PORT))
    host.reboot()
    eventually(lambda: "journal.json" not in host.run(f"ls {STATE}"), 40, "the rollback is over")
    assert "accept" in host.read(RULES)
    eventually(lambda: "inactive" in host.run(f"systemctl is-active {TIMER}", check=False), 40, "the timer has ended")
    assert_no_pending_rollback(host)


def unconfirmed(rule: str, seconds: int = 5) -> dict:
    """Return the request of an action plugin that dies before it confirms the change."""
    data = TABLE.format(rule=rule).encode()
    digest = hashlib.sha256(data).hexdigest()
    want = {"owner": "root", "group": "root", "mode": 0o644, "unit": None, "effect": "none"}
    return {
        "request": {
            "op": "apply",
            "name": "test",
            "txid": "t1",
            "confirm_within": seconds,
            "activate": [["nft", "-f", RULES]],
            "manifest": {
                "files": {RULES: {**want, "sha256": digest, "size": len(data)}},
                "directories": {},
                "validate": [],
                "keep": 5,
            },
        },
        "contents": {digest: base64.b64encode(data).decode()},
    }
