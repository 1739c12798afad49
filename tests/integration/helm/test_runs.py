# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs through Ansible: secrets in its output, killed runs and concurrent runs."""

from __future__ import annotations

import base64
import json
import os
import signal
import subprocess
import time
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import lease
from tests.integration.helm.conftest import Site, deployment
from tests.lab.running import process_tree
from tests.waiting import eventually


def test_secrets_reach_the_chart_but_not_the_output(site: Site) -> None:
    secret = "{{ lookup('holdfast.platform.secret', 'shop/session') }}"
    other = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "other"}, "data": {"text": "from-elsewhere"}}
    values = {"text": f"x{secret}", "adminPassword": "from-elsewhere", "more": [other]}
    tasks = [{"holdfast.platform.secrets": {"extra": "{{ site_secrets }}"}}, site.task(web=site.web(values))]
    run = site.play(tasks, "--diff", "-vvv", site_secrets={"shop": {"session": {}}})
    output = run.communicate()[0]
    assert run.returncode == 0, output
    assert '"text": "x(hidden)"' in output
    session = site.text()[1:]
    assert len(session) == 32
    assert [
        text for text in (session, base64.b64encode(session.encode()).decode(), "from-elsewhere") if text in output
    ] == []


def start_stalled_run(site: Site, status: str) -> subprocess.Popen[str]:
    """Start a run that waits for a Deployment that never becomes ready."""
    run = site.play([site.task(web=site.web({"text": "stalled", "more": [deployment()]}))])
    eventually(
        lambda: site.history()[-1:] == [status] and site.cluster.get_json("deploy", "-n", site.namespace)["items"],
        120,
        status,
    )
    return run


def kill(run: subprocess.Popen[Any]) -> None:
    for pid in process_tree(run.pid):
        os.kill(pid, signal.SIGKILL)
    run.communicate()


def test_a_living_run_is_left_alone_and_a_killed_one_is_recovered(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    site.run(web=site.web({"text": "good"}))
    run = start_stalled_run(site, "pending-upgrade")
    try:
        with pytest.raises(Failed, match="another run is at work"):
            site.run(web=site.web({"text": "good"}))
    finally:
        kill(run)
    monkeypatch.setattr(lease, "TTL", 1)
    with pytest.raises(Failed, match="nothing was changed"):  # a refused run must not forget whose operation it was
        site.run(web=site.web({"text": ""}))
    assert site.actions(web=site.web({"text": "good"})) == {"web": "rolled back"}
    assert (site.text(), site.history()[-1]) == ("good", "deployed")
    assert site.cluster.get_json("deploy", "-n", site.namespace)["items"] == []
    assert site.actions(web=site.web({"text": "good"})) == {}


def test_a_killed_installation_keeps_its_objects(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    kill(start_stalled_run(site, "pending-install"))
    uid = site.core.read_namespaced_config_map("web", site.namespace).metadata.uid
    monkeypatch.setattr(lease, "TTL", 1)
    assert site.actions(web=site.web({"more": [deployment()]}, wait=False)) == {"web": "installed"}
    assert site.core.read_namespaced_config_map("web", site.namespace).metadata.uid == uid
    assert site.history() == ["deployed"]


def test_somebody_elses_unfinished_upgrade_is_not_touched(site: Site) -> None:
    site.run(web=site.web())
    site.write("stall.json", json.dumps({"more": [deployment()]}))
    argv = ["helm", "-n", site.namespace, "upgrade", "web", "./web", "-f", "stall.json", "--wait"]
    theirs = subprocess.Popen(argv, cwd=site.directory)
    try:
        eventually(lambda: site.history()[-1] == "pending-upgrade", 60, "the upgrade is pending")
        with pytest.raises(Failed, match=f"Holdfast did not start that.*helm rollback web 1 -n {site.namespace}"):
            site.run(web=site.web())
    finally:
        kill(theirs)


@pytest.mark.full
def test_thirty_unchanged_releases_get_no_revision(site: Site) -> None:
    """Also measures the run for docs/benchmarks.md."""

    def release(name: str) -> dict[str, Any]:
        metadata = {"metadata": {"name": name}}
        service = {"apiVersion": "v1", "kind": "Service", **metadata, "spec": {"ports": [{"port": 80}]}}
        others = [{"apiVersion": "v1", "kind": kind, **metadata} for kind in ("Secret", "ServiceAccount")]
        return site.web({"more": [deployment() | metadata, service, *others]}, wait=False)

    releases = {f"web{number}": release(f"web{number}") for number in range(30)}
    assert len(site.actions(**releases)) == 30
    started = time.monotonic()
    output = site.play([site.task(**releases)]).communicate()[0]
    print(f"30 releases of 5 objects, unchanged: {time.monotonic() - started:.1f} s for ansible-playbook")
    assert "ok=1    changed=0" in output
    assert [name for name in releases if site.history(name) != ["deployed"]] == []
