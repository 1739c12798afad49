# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backups of volumes, their drill and their restore. Each test builds on the one before."""

from __future__ import annotations

import re

import pytest
from kubernetes.client import ApiException

from molecule.kubernetes.conftest import KUBECTL
from molecule.kubernetes_addons.conftest import WORKLOADS, Site
from tests.runs import assert_unchanged
from tests.waiting import eventually

VELERO = ("velero.io/v1", "velero")


def words(output: str) -> str:
    return " ".join(output.split())


def volumes(site: Site) -> dict[str, str]:
    return {
        one.metadata.namespace: one.spec.volume_name
        for one in site.core.list_persistent_volume_claim_for_all_namespaces().items
    }


def test_a_drill_without_a_backup_fails(site: Site) -> None:
    assert "no reachable repository has a backup" in words(site.holdfast("drill", "velero", code=2))


def test_a_backup_reaches_both_repositories_and_skips_scratch_space(site: Site) -> None:
    for namespace in WORKLOADS:
        site.shell(namespace, "head -c 3000000 /dev/urandom > large; echo first > small; chmod 600 small")
    site.holdfast("backup", "velero")
    listed = site.holdfast.json("backup", "list", "velero")["repositories"]
    assert {one["repository"]: len(one["backups"]) for one in listed} == {"default": 1, "offsite": 1}
    assert [one["spec"]["volume"] for one in site.objects(*VELERO, "podvolumebackups")] == ["data"] * 4
    assert {one["spec"]["ttl"] for one in site.objects(*VELERO, "backups")} == {"720h0m0s"}


def test_a_drill_downloads_every_volume_and_touches_no_application(site: Site) -> None:
    before = volumes(site), {pod.metadata.uid for name in WORKLOADS for pod in site.pods(name)}
    output = words(site.holdfast("drill", "velero"))
    assert output.count("volumes: 2, bytes: 6000012") == 2
    assert (volumes(site), {pod.metadata.uid for name in WORKLOADS for pod in site.pods(name)}) == before
    assert "holdfast-drill" not in {one.metadata.name for one in site.core.list_namespace().items}
    assert site.objects(*VELERO, "restores") == []


def test_a_restore_is_refused_before_anything_changes(site: Site) -> None:
    before = volumes(site)
    assert "has no volume in shop" in words(
        site.holdfast("restore", "velero", "--yes", "-e", "velero_restore_namespaces=shop", code=2)
    )
    spec = site.pods("uploads")[0].spec
    site.core.create_namespaced_pod("uploads", {"metadata": {"name": "manual"}, "spec": spec})
    try:
        assert "no controller would recreate uploads/pods/manual" in words(
            site.holdfast("restore", "velero", "--yes", code=2)
        )
    finally:
        site.core.delete_namespaced_pod("manual", "uploads")
    assert volumes(site) == before


def test_a_failed_restore_keeps_the_applications_stopped_and_a_rerun_completes_it(site: Site) -> None:
    files, before = site.files(), volumes(site)
    for namespace in WORKLOADS:
        site.shell(namespace, "rm large; echo damaged > small; touch newer")
    output = site.holdfast("restore", "velero", "--yes", "-e", "velero_timeout=1s", code=2)
    assert "pods stay stopped" in words(output)
    volume = {"name": "data", "persistentVolumeClaim": {"claimName": "uploads"}}
    pod = {
        "metadata": {"name": "early"},
        "spec": {"containers": [{"name": "early", "image": "none"}], "volumes": [volume]},
    }
    with pytest.raises(ApiException, match="has not finished this volume"):
        site.core.create_namespaced_pod("uploads", pod)
    assert "is unfinished" in words(site.holdfast("verify", "velero", code=2))

    site.holdfast("restore", "velero", "--yes")

    assert site.files() == files
    assert site.shell("uploads", "ls -A").split() == ["large", "small"]
    for namespace, name in before.items():
        assert volumes(site)[namespace] != name
        previous = site.core.read_persistent_volume(name).spec.local.path
        assert site.lab.run("application-b1", f"cat {previous}/small") == "damaged\n"
    site.holdfast("verify", "kubernetes_apps,velero")
    assert_unchanged(site.deploy("kubernetes_apps,velero"))


def test_a_failed_backup_is_explained_and_raises_the_alert(site: Site) -> None:
    hook = {"pre.hook.backup.velero.io/command": '["false"]'}
    site.core.patch_namespaced_pod("notes-0", "notes", {"metadata": {"annotations": hook}})
    try:
        assert "is PartiallyFailed" in words(site.holdfast("backup", "velero", code=2))
    finally:
        site.core.patch_namespaced_pod("notes-0", "notes", {"metadata": {"annotations": dict.fromkeys(hook)}})
    output = words(site.holdfast("verify", "velero", code=2))
    arguments = re.findall(r"is PartiallyFailed; see `kubectl (.+?)`", output)[0]
    assert "Error executing hook" in site.lab.run(site.control, f"{KUBECTL} {arguments}")
    eventually(lambda: len(site.query('ALERTS{alertname="VeleroBackupFailed"}')) == 2, 150, "both schedules alert")
