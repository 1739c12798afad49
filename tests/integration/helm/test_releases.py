# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The life cycle of releases."""

from __future__ import annotations

import json
from typing import Any

import pytest
from kubernetes import client

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.apply import Apply
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.client import connect
from tests.integration.helm.conftest import Site, definition, deployment

AWKWARD = 'naïve 😀 {{ .Release.Name }} \u2028 \x85 "quoted"\n---\n# not a comment'
CLAIM = {
    "apiVersion": "v1",
    "kind": "PersistentVolumeClaim",
    "metadata": {"name": "data"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}


def test_only_a_change_makes_a_revision(site: Site) -> None:
    first = site.web({"text": "one", "unset": None, "numbers": [1, 2.5, 10**7]})
    assert site.actions(web=first, check=True) == {"web": "installed"}
    assert site.history() == []
    assert site.actions(web=first) == {"web": "installed"}
    assert site.actions(web=first) == {}
    assert site.history() == ["deployed"]

    ((name, before, after),) = site.run(web=site.web(), check=True).diff
    assert (name, before["data"]["text"], after["data"]["text"]) == (
        f"ConfigMap {site.namespace}/web",
        "one",
        "default",
    )
    assert site.text() == "one"
    assert site.actions(web=site.web()) == {"web": "upgraded"}
    assert site.text() == "default"

    site.write("web/values.yaml", "text: edited\n")
    assert site.actions(web=site.web()) == {"web": "upgraded"}
    assert (site.text(), site.history()) == ("edited", ["superseded", "superseded", "deployed"])


def test_values_override_files_in_order(site: Site) -> None:
    site.write("a.yaml", "text: a\nnested: {a: 1}\n")
    site.write("b.yaml", "text: b\nnested: {b: 1}\n")
    site.run(web=site.web({"nested": {"c": 1}}, values_files=["a.yaml", "b.yaml"]))
    stored = json.loads(site.helm("get", "values", "web", "-o", "json"))
    assert stored == {"text": "b", "nested": {"a": 1, "b": 1, "c": 1}}


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"text": ""}, "text is required"),
        ({"more": [deployment(replicas="three")]}, r"Deployment.apps \S+/web: .*replicas"),
        ({"more": [deployment(replicas=-1)]}, r"spec.replicas: Invalid value"),
        ({"more": [{"apiVersion": "no.test/v1", "kind": "Such", "metadata": {"name": "x"}}]}, "does not serve no.test"),
    ],
)
def test_a_wrong_value_is_refused_before_any_release_changes(site: Site, values: Any, message: str) -> None:
    site.run(first=site.web(), web=site.web())
    with pytest.raises(Failed, match=f"nothing was changed: kubernetes_apps_releases.web: .*{message}"):
        site.run(first=site.web({"text": "new"}), web=site.web(values))
    assert site.history("first") == site.history() == ["deployed"]


def test_a_failed_upgrade_is_rolled_back(site: Site) -> None:
    site.run(web=site.web({"text": "good"}))
    with pytest.raises(Failed, match=r"Deployment.apps \S+/web: its controller has not .*rolled back to revision 1$"):
        site.run(web=site.web({"text": "bad", "more": [deployment()]}, timeout="2s"))
    assert site.text() == "good"
    assert client.AppsV1Api(site.api).list_namespaced_deployment(site.namespace).items == []
    assert site.actions(web=site.web({"text": "good"})) == {}


def test_a_failed_installation_can_be_corrected(site: Site) -> None:
    with pytest.raises(Failed, match="left in place"):
        site.run(web=site.web({"more": [deployment()]}, timeout="1s"))
    assert site.actions(web=site.web()) == {"web": "installed"}
    assert site.history()[-1] == "deployed"
    assert client.AppsV1Api(site.api).list_namespaced_deployment(site.namespace).items == []


def test_drift_is_repaired_without_a_revision(site: Site) -> None:
    site.run(web=site.web())
    data = site.core.read_namespaced_config_map("web", site.namespace).data
    site.core.delete_namespaced_config_map("web", site.namespace)
    assert site.actions(web=site.web()) == {"web": "repaired"}
    assert site.core.read_namespaced_config_map("web", site.namespace).data == data

    site.core.patch_namespaced_config_map("web", site.namespace, {"data": {"text": "by hand"}})
    outcome = site.run(web=site.web())
    assert (outcome.actions, site.text()) == ({}, "by hand")
    assert ".data.text" in outcome.warnings[0]
    with pytest.raises(Failed, match="force_conflicts: true"):
        site.run(web=site.web({"text": "new"}))
    assert site.actions(web=site.web(force_conflicts=True)) == {"web": "repaired"}
    assert (site.text(), site.history()) == ("default", ["deployed"])


def test_a_manual_upgrade_is_undone(site: Site) -> None:
    site.run(web=site.web())
    site.write("other/Chart.yaml", "apiVersion: v2\nname: web\nversion: 2.0.0\n")
    site.helm("upgrade", "web", "./other")
    assert site.actions(web=site.web()) == {"web": "upgraded"}
    assert site.text() == "default"


def test_only_own_releases_are_pruned_or_replaced(site: Site) -> None:
    site.run(web=site.web())
    site.helm("install", "theirs", "./web")
    assert site.actions() == {"web": "uninstalled"}
    assert (site.history(), site.history("theirs")) == ([], ["deployed"])

    site.write("other/Chart.yaml", "apiVersion: v2\nname: other\nversion: 1.0.0\n")
    with pytest.raises(Failed, match="someone else's release of the chart web"):
        site.run(theirs=site.web(chart="other"))
    assert site.actions(theirs=site.web()) == {"theirs": "upgraded"}

    taken = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "theirs"}}
    with pytest.raises(Failed, match=r"nothing was changed.*theirs"):
        site.run(theirs=site.web(), web=site.web({"more": [taken]}))


def test_a_volume_is_deleted_only_after_confirmation(site: Site) -> None:
    name = f"release/{site.namespace}/web"
    site.run(web=site.web({"more": [CLAIM]}, wait=False))
    with pytest.raises(Failed, match=f"site_confirm_data_loss={name}"):
        site.run(web=site.web())
    outcome = site.run()
    assert (outcome.actions, site.history()) == ({}, ["deployed"])
    assert name in outcome.warnings[0]
    assert site.actions(confirm=(name,)) == {"web": "uninstalled"}


def test_definitions_are_upgraded_first_and_never_deleted(site: Site) -> None:
    group = f"{site.namespace}.test"
    widget = {"apiVersion": f"{group}/v1", "kind": "Widget", "metadata": {"name": "one"}, "color": "red"}
    site.write("web/crds/widgets.json", json.dumps(definition(group, "color")))
    later = {"namespace": site.namespace, "objects": [widget | {"metadata": {"name": "two"}}]}
    assert site.actions(web=site.web({"more": [widget]}), worker=later) == {"web": "installed", "worker": "installed"}

    site.write("web/crds/widgets.json", json.dumps(definition(group, "color", "size")))
    assert site.actions(web=site.web({"more": [widget | {"size": "L"}]}), worker=later) == {"web": "upgraded"}
    widgets = client.CustomObjectsApi(site.api)
    assert widgets.get_namespaced_custom_object(group, "v1", site.namespace, "widgets", "one")["size"] == "L"

    assert list(site.actions()) == ["worker", "web"]
    assert widgets.list_namespaced_custom_object(group, "v1", site.namespace, "widgets")["items"] == []


def test_manifests_are_a_release_whose_text_stays_text(site: Site) -> None:
    text = f"{AWKWARD} <no value>".replace("\x85", "")  # Helm itself sends that one unescaped
    objects = [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "web"}, "data": {"text": text}}]
    site.write("files/widgets.yaml", json.dumps(definition(f"{site.namespace}.test", "color")))
    plain = {"namespace": site.namespace, "manifests": ["files/*.yaml"], "objects": objects}
    assert site.actions(plain=plain) == {"plain": "installed"}
    assert site.text() == text
    assert site.actions(plain=plain) == {}
    assert site.actions(plain=plain | {"objects": []}) == {"plain": "upgraded"}
    assert site.core.list_namespaced_config_map(site.namespace).items == []


def test_values_stay_text(site: Site) -> None:
    site.run(web=site.web({"text": "ok", "awkward": AWKWARD}))
    assert json.loads(site.helm("get", "values", "web", "-o", "json"))["awkward"] == AWKWARD
    assert site.actions(web=site.web({"text": "ok", "awkward": AWKWARD})) == {}


def test_the_api_client_keeps_any_text(site: Site) -> None:
    """An apply is parsed as YAML, where JSON's surrogate pairs are invalid."""
    manifest = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": site.namespace, "namespace": "default"}}
    api = connect(site.cluster.kubeconfig)
    Apply(api, f"{site.namespace}-set", "default").run([manifest | {"data": {"text": AWKWARD}}], check=False)
    assert site.core.read_namespaced_config_map(site.namespace, "default").data == {"text": AWKWARD}
