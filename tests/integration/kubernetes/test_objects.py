# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An ApplySet on a real API server: creation, idempotence, drift correction, pruning and refusals."""

from __future__ import annotations

import json
import os
import re
import subprocess
import threading
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import client as kube
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.apply import (
    Apply,
    Outcome,
    wait_until_ready,
)
from tests.integration.conftest import BIN_DIRECTORY, ROOT
from tests.integration.kubernetes.conftest import Cluster
from tests.waiting import eventually

pytestmark = pytest.mark.full  # an API server takes minutes to build
Object = dict[str, Any]
Run = Callable[..., Outcome]


def manifest(kind: str, name: str, namespace: str = "", version: str = "v1", **more: Any) -> Object:
    metadata = {"name": name, **({"namespace": namespace} if namespace else {}), **more.pop("metadata", {})}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **more}


def config(name: str, namespace: str, **data: str) -> Object:
    return manifest("ConfigMap", name, namespace, data=data)


def deployment(name: str, namespace: str) -> Object:
    labels = {"app": name}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "web", "image": "web:1"}]}}
    spec = {"replicas": 1, "selector": {"matchLabels": labels}, "template": pod}
    return manifest("Deployment", name, namespace, "apps/v1", spec=spec)


def crd_and_resource(group: str) -> list[Object]:
    """Return a CRD and a custom resource of its kind."""
    schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": {"size": {"type": "integer"}}}}}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
    names = {"plural": "widgets", "singular": "widget", "kind": "Widget", "listKind": "WidgetList"}
    spec = {"group": group, "names": names, "scope": "Namespaced", "versions": [version]}
    return [
        manifest("CustomResourceDefinition", f"widgets.{group}", version="apiextensions.k8s.io/v1", spec=spec),
        manifest("Widget", "w", "default", f"{group}/v1", spec={"size": 3}),
    ]


@pytest.fixture
def name(request: pytest.FixtureRequest) -> str:
    """The name of the set, and of a namespace, for each test and its parameters."""
    return re.sub("[^a-z0-9]+", "-", str(request.node.name).removeprefix("test_"))[-40:].strip("-")


@pytest.fixture
def run(client: kube.Client, name: str) -> Run:
    def run(*objects: Object, check: bool = False) -> Outcome:
        return Apply(client, name, "kube-system").run(objects, check=check)

    return run


def test_one_run_creates_all_objects_and_is_idempotent(cluster: Cluster, run: Run, name: str) -> None:
    """Includes a namespace with its objects, and a CRD with a custom resource."""
    objects = [
        config("a", name, key="value"),
        manifest("Secret", "s", name, stringData={"password": "x"}),
        deployment("web", name),
        manifest("Namespace", name),
        *crd_and_resource("widgets.test"),
    ]
    dry_run = run(*objects, check=True)
    assert cluster.kubectl("get", "namespace", name, check=False).returncode != 0
    first = run(*objects)
    assert sorted(dry_run.created) == sorted(first.created)
    assert len(first.created) == len(objects)
    assert cluster.get_json("widget", "w")["spec"] == {"size": 3}
    for check in (True, False):
        again = run(*objects, check=check)
        assert not again.changed, again


def test_drift_in_declared_fields_is_reverted(cluster: Cluster, run: Run, name: str) -> None:
    objects = [config("drifts", "default", key="value", other="o")]
    run(*objects)
    cluster.kubectl(
        "patch", "configmap", "drifts", "--type=merge", "-p", '{"data": {"key": "mine", "added": "theirs"}}'
    )
    outcome = run(*objects, check=True)
    assert outcome.configured == ["ConfigMap default/drifts"]
    (_, before, after) = outcome.diff[0]
    assert (before["data"]["key"], after["data"]["key"]) == ("mine", "value")
    assert run(*objects).configured == ["ConfigMap default/drifts"]
    # Fields of other managers stay. Fields that are no longer declared are removed.
    assert run(config("drifts", "default", key="value")).changed
    assert cluster.get_json("configmap", "drifts")["data"] == {"key": "value", "added": "theirs"}


def test_only_formerly_declared_objects_are_pruned(cluster: Cluster, run: Run, name: str) -> None:
    cluster.kubectl("create", "configmap", "foreign")
    kept, gone = config("kept", "default"), manifest("Service", "gone", "default", spec={"ports": [{"port": 80}]})
    run(kept, gone, manifest("Namespace", name))
    assert run(kept, check=True).pruned == ["Service default/gone", f"Namespace {name}"]
    assert run(kept).pruned == ["Service default/gone", f"Namespace {name}"]
    assert cluster.kubectl("get", "service", "gone", check=False).returncode != 0
    cluster.kubectl("get", "configmap", "foreign", "kept")
    parent: Any = cluster.get_json("-n", "kube-system", "configmap", name)
    assert parent["metadata"]["annotations"]["applyset.kubernetes.io/contains-group-kinds"] == "ConfigMap"


@pytest.fixture(params=["named", "old"])
def set_parent_format(request: pytest.FixtureRequest, cluster: Cluster, name: str) -> Callable[[], None]:
    """Keeps the parent that lists its members, or turns it into a Holdfast 0.1 parent, which did not list them."""

    def set_parent_format() -> None:
        if request.param == "old":
            change = '[{"op": "remove", "path": "/data"}]'
            cluster.kubectl("patch", "-n", "kube-system", "configmap", name, "--type=json", "-p", change)

    return set_parent_format


def test_objects_with_a_copied_label_are_not_pruned(
    cluster: Cluster, run: Run, name: str, set_parent_format: Callable[[], None]
) -> None:
    """Covers copies made by users, and objects that a controller derives from a member."""
    home, foreign = name, f"theirs-{name}"
    objects = [manifest("Namespace", home), config("pull", home, a="1"), config("gone", home, a="1")]
    run(*objects)
    cluster.kubectl("create", "namespace", foreign)
    live: Any = cluster.get_json("-n", home, "configmap", "pull")
    labels = live["metadata"]["labels"]
    for copied, where in (("pull", foreign), ("pull-2", home)):
        cluster.kubectl("create", "-f", "-", stdin=json.dumps(config(copied, where) | {"data": live["data"]}))
        cluster.kubectl("label", "-n", where, "configmap", copied, *(f"{key}={value}" for key, value in labels.items()))
    owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": "pull", "uid": live["metadata"]["uid"]}
    derived = config("made", home) | {"metadata": {"name": "made", "namespace": home, "labels": labels}}
    derived["metadata"]["ownerReferences"] = [owner]
    cluster.kubectl("apply", "--server-side", "--field-manager=holdfast", "-f", "-", stdin=json.dumps(derived))
    set_parent_format()
    assert not run(*objects).changed
    set_parent_format()
    assert run(*objects[:-1]).pruned == [f"ConfigMap {home}/gone"]
    cluster.kubectl("get", "-n", foreign, "configmap", "pull")
    cluster.kubectl("get", "-n", home, "configmap", "pull", "pull-2", "made")


def test_namespace_with_foreign_objects_is_pruned_only_if_confirmed(
    cluster: Cluster, client: kube.Client, run: Run, name: str, set_parent_format: Callable[[], None]
) -> None:
    shop, empty = name, f"empty-{name}"
    kept = config(f"kept-{shop}", "default")
    quota = manifest("ResourceQuota", "quota", shop, spec={"hard": {"pods": "5"}})
    run(kept, manifest("Namespace", shop), manifest("Namespace", empty), quota)
    cluster.kubectl("create", "-n", shop, "configmap", "orders")
    set_parent_format()
    for check in (True, False):
        outcome = run(kept, check=check)
        assert outcome.pruned == [f"Namespace {empty}"]
        (reason,) = outcome.kept
        assert (
            f"Namespace {shop} is no longer declared, but contains 1 unmanaged object (ConfigMap {shop}/orders)"
            in reason
        )
        assert f"site_confirm_data_loss=namespace/{shop} " in reason
    # The namespace is unchanged and remains in the set.
    cluster.kubectl("get", "-n", shop, "resourcequota", "quota")
    again = run(kept)
    assert (again.changed, again.kept) == (False, outcome.kept)
    gone = [f"ResourceQuota {shop}/quota", f"Namespace {shop}", f"ConfigMap {shop}/orders"]
    apply = Apply(client, name, "kube-system")
    for check in (True, False):
        outcome = apply.run([kept], check=check, confirm_data_loss=[f"namespace/{shop}"])
        assert (outcome.pruned, outcome.kept) == (gone, [])
    live: Any = cluster.get_json("namespace", shop)
    assert live["metadata"]["deletionTimestamp"]
    assert not run(kept).kept


def test_crd_with_foreign_custom_resources_is_not_pruned(cluster: Cluster, run: Run) -> None:
    definition, widget = crd_and_resource("others.test")
    run(definition, widget)
    cluster.kubectl("apply", "-f", "-", stdin=json.dumps(widget | {"metadata": {"name": "t", "namespace": "default"}}))
    outcome = run()
    assert outcome.pruned == ["Widget.others.test default/w"]
    assert "site_confirm_data_loss=definition/widgets.others.test " in outcome.kept[0]
    cluster.kubectl("delete", "widgets.others.test", "t")
    assert run().pruned == ["CustomResourceDefinition.apiextensions.k8s.io widgets.others.test"]


def test_interrupted_run_leaves_no_orphaned_objects(
    cluster: Cluster, run: Run, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The parent records each kind before its objects are created."""
    apply = Apply._apply
    done: list[str] = []

    def interrupt(self: Apply, path: str, payload: Object, **options: Any) -> Object:
        if not options:
            if done:
                raise KeyboardInterrupt
            done.append(path)
        return apply(self, path, payload, **options)

    monkeypatch.setattr(Apply, "_apply", interrupt)
    monkeypatch.setattr(kube, "map_concurrently", partial(kube.map_concurrently, workers=1))
    service = manifest("Service", "half", "default", spec={"ports": [{"port": 80}]})
    with pytest.raises(KeyboardInterrupt):
        run(service, config("other-half", "default"))
    assert len(done) == 1
    monkeypatch.setattr(Apply, "_apply", apply)
    cluster.kubectl("get", "service", "half")
    assert run(config("other-half", "default")).pruned == ["Service default/half"]


@pytest.mark.parametrize(
    ("invalid", "reason"),
    [
        (config("Not_A_Name", "default"), "Not_A_Name"),
        (manifest("ConfigMap", "x", "default", dta={"a": "b"}), "dta"),
        (manifest("Service", "x", "default", spec={"ports": [{"port": "eighty"}]}), "eighty|ports"),
        (config("x", "nowhere"), 'namespaces "nowhere" not found'),
        (config("x", ""), "metadata.namespace is missing"),
        (manifest("Namespace", "x", "default"), "metadata.namespace must not be set"),
        (manifest("Gadget", "x", "default", "nobody.test/v1"), "does not serve Gadget in nobody.test/v1"),
    ],
    ids=["name", "field", "type", "namespace", "no-namespace", "a-namespace", "kind"],
)
def test_one_invalid_object_prevents_the_whole_apply(
    cluster: Cluster, client: kube.Client, invalid: Object, reason: str, request: pytest.FixtureRequest
) -> None:
    good = f"good-{request.node.callspec.id}"
    with pytest.raises(Failed, match=reason):
        Apply(client, good, "kube-system").run([config(good, "default"), invalid], check=False)
    assert cluster.kubectl("get", "configmap", good, check=False).returncode != 0
    assert cluster.kubectl("get", "-n", "kube-system", "configmap", good, check=False).returncode != 0


def test_an_object_of_another_set_is_refused(client: kube.Client, run: Run) -> None:
    run(config("shared", "default", a="1"))
    with pytest.raises(Failed, match="ConfigMap default/shared: belongs to another ApplySet"):
        Apply(client, "another", "kube-system").run([config("shared", "default", a="2")], check=False)


def test_apply_survives_an_api_server_crash(cluster: Cluster, run: Run) -> None:
    objects = [config(f"many-{number}", "default", a="1") for number in range(100)]

    def crash() -> None:
        cluster.kill()
        time.sleep(1)
        cluster.start()

    crashing = threading.Timer(0.3, crash)
    crashing.start()
    try:
        run(*objects)
    finally:
        crashing.join()
    assert not run(*objects).changed


def test_wait_reports_a_deployment_until_it_is_ready(cluster: Cluster, client: kube.Client, run: Run) -> None:
    """No controller runs here, so nothing becomes ready by itself."""
    objects = [deployment("waits", "default"), config("nothing-to-wait-for", "default")]
    run(*objects)
    (reason,) = wait_until_ready(client, objects, 0)
    assert reason == "Deployment.apps default/waits: its controller has not observed the latest generation yet"
    ready = {"observedGeneration": 1, "replicas": 1, "updatedReplicas": 1, "readyReplicas": 1, "availableReplicas": 1}
    patch = json.dumps({"status": ready})
    cluster.kubectl("patch", "deployment", "waits", "--subresource=status", "--type=merge", "-p", patch)
    assert wait_until_ready(client, objects, 0) == []


def test_deployments_wait_for_ready_nodes_but_daemonsets_do_not(cluster: Cluster, run: Run) -> None:
    """DaemonSets provide the pod network. No kubelet runs here, so kubectl sets the node status."""

    def set_node_ready(ready: str) -> None:
        patch = json.dumps({"status": {"conditions": [{"type": "Ready", "status": ready}]}})
        cluster.kubectl("patch", "node", "n1", "--subresource=status", "--type=merge", "-p", patch)

    def exists(kind: str) -> bool:
        return cluster.kubectl("get", kind, "spread", check=False).returncode == 0

    spread = deployment("spread", "default")
    spec = {key: value for key, value in spread["spec"].items() if key != "replicas"}
    cluster.kubectl("create", "-f", "-", stdin=json.dumps(manifest("Node", "n1")))
    set_node_ready("False")
    applying = threading.Thread(
        target=run, args=(spread, manifest("DaemonSet", "spread", "default", "apps/v1", spec=spec))
    )
    applying.start()
    try:
        eventually(lambda: exists("daemonset"), 30, "the DaemonSet exists")
        time.sleep(2)
        assert not exists("deployment")
        set_node_ready("True")
        applying.join(30)
        assert exists("deployment")
    finally:
        cluster.kubectl("delete", "node", "n1")
        applying.join()


def test_500_unchanged_objects_take_about_one_request_each(
    run: Run, client: kube.Client, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    objects = [config(f"big-{number}", "default", a="x" * 1000) for number in range(500)]
    run(*objects)
    requests: list[str] = []
    send = kube.Client._send

    def counted(self: kube.Client, method: str, *payload: Any) -> bytes:
        requests.append(method)
        return send(self, method, *payload)

    monkeypatch.setattr(kube.Client, "_send", counted)
    started = time.monotonic()
    assert not run(*objects).changed
    seconds = time.monotonic() - started
    assert len(requests) <= len(objects) + 10
    with capsys.disabled():
        print(f"\n500 unchanged objects: {seconds:.1f} s, {len(requests)} requests")


def test_module_reports_changes_without_secret_values(cluster: Cluster, name: str, tmp_path: Path) -> None:
    objects = [
        manifest("Secret", "module", "default", stringData={"password": "the-first-value"}),
        config("module", "default", plain="to-be-seen"),
    ]

    def play(*options: str) -> str:
        task = {"name": name, "objects": objects, "kubeconfig": str(cluster.kubeconfig)}
        tasks = [{"name": "Apply", "holdfast.platform.kubernetes_objects": task}]
        playbook = tmp_path / "play.yml"
        playbook.write_text(yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
        environment = {
            **os.environ,
            "PATH": f"{cluster.binaries}:{os.environ['PATH']}",
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",
        }
        inventory = tmp_path / "hosts.yml"
        inventory.write_text(yaml.safe_dump({"all": {"hosts": {"localhost": {"ansible_connection": "local"}}}}))
        argv = [BIN_DIRECTORY / "ansible-playbook", "-i", inventory, playbook, "-vvv", "--diff", *options]
        done = subprocess.run(argv, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout
        return done.stdout + done.stderr

    for output in (play("--check"), play()):
        assert "changed=1" in output
        assert "to-be-seen" in output
        assert "the-first-value" not in output
        assert "dGhlLWZpcnN0LXZhbHVl" not in output
    assert "changed=0" in play()
