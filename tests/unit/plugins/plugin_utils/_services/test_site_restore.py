# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The decisions of a whole-site restore, and the order of its plays."""

from __future__ import annotations

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.modules import site_restore as module
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import (
    backup_list,
    catalogue,
    plays,
    site_restore,
)

NEW = {"started": 5000, "cutoff": 5000, "to": None, "services": {}}


def repository(name="offsite", times=(), window=None, error=""):
    backups = [{"id": f"{time:08x}", "time": time, "note": ""} for time in times]
    return {"name": name, "cluster": "c", "backups": backups, "window": window, "error": error}


def plan(journal=NEW, confirmed=(), requested="", **listed):
    merged = backup_list.merge({"host": listed})
    by_service = {name: [one for one in merged if one["service"] == name] for name in listed}
    return site_restore.plan(journal, dict.fromkeys(listed, requested), by_service, confirmed)


@pytest.mark.parametrize(
    ("to", "requested", "point"),
    [(None, "", 3000), (2500, "", 2000), (None, "000003e8", 1000), (2500, "1970-01-01T00:20:00Z", 1000)],
)
def test_snapshot_is_the_last_before_the_target_and_the_restore(to, requested, point) -> None:
    repositories = [repository(times=(1000, 2000, 6000)), repository("store", times=(3000,))]
    journal, losses = plan(NEW | {"to": to}, requested=requested, redis=repositories)
    assert (journal["services"]["redis"]["point"], losses) == (point, [])


@pytest.mark.parametrize(
    ("to", "target", "backup"),
    [(None, "", 3000), (4500, "", 3000), (2500.25, "1970-01-01T00:41:40.250000+00:00", 1000)],
)
def test_target_after_the_archive_means_its_end(to, target, backup) -> None:
    repositories = [repository(times=(1000, 3000), window=(1000, 4000)), repository("new", error="no stanza")]
    entry = plan(NEW | {"to": to}, postgresql=repositories)[0]["services"]["postgresql"]
    assert (entry["target"], entry["backup"], entry["warning"]) == (target, f"{backup:08x} and WAL", None)


@pytest.mark.parametrize(
    ("listing", "reason"),
    [
        (repository(), "no reachable repository has a backup"),
        (repository(error="wrong password"), "offsite: wrong password"),
        (repository(times=(3000,)), "no backup is older than"),
        (repository(times=(3000,), window=(3000, 4000)), "window starts at 1970-01-01T00:50:01Z"),
    ],
)
def test_service_without_a_backup_needs_confirmation(listing, reason) -> None:
    _, (loss,) = plan(NEW | {"to": 2000}, shop=[listing])
    assert loss.name == "shop/empty"
    assert reason in loss.what
    journal, losses = plan(NEW | {"to": 2000}, confirmed=["shop/empty"], shop=[listing])
    assert (journal["services"]["shop"]["state"], losses) == ("empty", [])


def test_unreadable_bucket_is_shown_beside_an_older_backup() -> None:
    journal, _ = plan(redis=[repository(error="timed out"), repository("store", times=(1000,))])
    assert "Warning: redis may have a newer off-site backup: timed out" in site_restore.plan_lines(journal, 5000)


def test_resumed_restore_keeps_what_any_host_recorded() -> None:
    pending = plan(etcd=[repository(times=(1000,))], redis=[repository(times=(1000,))])[0] | {"saved": 1}
    done = pending["services"]["etcd"] | {"state": "restored", "finished": 5100}
    marked = pending | {"services": pending["services"] | {"etcd": done}}
    journal = site_restore.merge_journals([{}, marked, pending])
    newer = [repository(times=(1000, 4000))]
    resumed, _ = plan(journal, confirmed=["etcd/empty"], etcd=newer, redis=newer)
    assert resumed["services"] == marked["services"]
    assert site_restore.refusals(journal, {"db1": {"etcd": "x exists"}}, None) == []
    assert "resume with the same time" in site_restore.refusals(journal, {}, 2000)[0]


def test_host_with_data_is_refused() -> None:
    (reason,) = site_restore.refusals({}, {"db1": {"etcd": "x exists"}, "db2": {}}, None)
    assert reason.startswith("db1 is not empty: x exists")


@pytest.mark.parametrize(("failed_at", "rto", "rpo"), [(None, 400, 4000), (1030, 4370, 30)])
def test_rto_and_rpo(failed_at, rto, rpo) -> None:
    journal, _ = plan(etcd=[repository(times=(1000,))])
    journal["services"]["etcd"] |= {"state": "restored", "finished": 5100}
    metrics, _ = site_restore.summarize(journal, failed_at, 5400)
    assert (metrics["rto_seconds"], metrics["rpo_seconds"]) == (rto, rpo)


def test_rpo_includes_a_backup_that_the_plan_could_not_name(tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(module, "JOURNAL", tmp_path / "journal.json")
    listed = {"redis": backup_list.merge({"host": {"redis": [repository(times=(3000,))]}})}
    journal, _ = site_restore.plan(NEW, {"redis": "", "velero": ""}, listed, ())
    module.perform({"operation": "save", "journal": journal}, check=False)
    for service in ("redis", "velero"):
        mark = {"operation": "mark", "journal": {}, "service": service, "backup_time": 1000.0}
        journal = module.perform(mark, check=False)["journal"]
    metrics, _ = site_restore.summarize(journal, None, 6000)
    assert (metrics["redis_rpo_seconds"], metrics["velero_rpo_seconds"], metrics["rpo_seconds"]) == (2000, 4000, 4000)


def steps(*, plan_only):
    """Return (step, service) for the plays of a site with every service."""
    found = []
    for play in yaml.safe_load(plays.restore_site_text(catalogue.load(), (), plan_only=plan_only)):
        last = play.get("tasks", [{}])[-1]
        if "roles" in play:
            found.append(("main", play["tags"][0]))
        elif last.get("name") in ("Prepare", "Restore"):
            found.append((last["name"].lower(), play["hosts"]))
        elif "ansible.builtin.import_playbook" in play:
            found.append((play["name"].lower(), ""))
    return found


def test_every_service_is_restored_after_its_dependencies_and_before_it_starts() -> None:
    order, services = steps(plan_only=False), catalogue.load().services.values()
    for service in services:
        first = ("restore" if service.has_own_restore else "main", service.name)
        assert all(order.index(("main", name)) < order.index(first) for name in service.after), service.name
        if first[0] == "restore":
            steps_before = [("prepare", service.name), ("plan", "")]
            if "prepare" not in service.operations:  # it restores through its running server
                steps_before = [("plan", ""), ("main", service.name)]
            assert sorted([*steps_before, first], key=order.index) == [*steps_before, first]
            assert ("main", service.name) in order[order.index(first) :]
            assert "prepare" not in service.operations or ("main", service.name) not in order[: order.index(first)]
    assert ("restore", "keycloak") not in order  # its data comes back with PostgreSQL's
    assert order[-2:] == [("verify", ""), ("finish", "")]


def test_planning_starts_no_service_with_data() -> None:
    order = steps(plan_only=True)
    assert {name for step, name in order if step == "main"} == {
        "base",
        "backup_store",
        "kubernetes_node",
        "oauth2_proxy",
    }
    assert order[-1] == ("plan", "")
