# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The add-ons' upstream charts with our values, against a real API server. No pod runs.

Each chart must be in the mirror, as `vendor/addons/NAME-VERSION.tgz` or in `vendor/charts`.
"""

from __future__ import annotations

import base64
import json
import os
import re
import subprocess
import tarfile
import tempfile
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml
from kubernetes import client, config

from ansible_collections.holdfast.platform.plugins.module_utils._helm.cli import Helm
from ansible_collections.holdfast.platform.plugins.module_utils._helm.model import Release
from ansible_collections.holdfast.platform.plugins.module_utils._helm.releases import Outcome, Releases
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.client import connect
from ansible_collections.holdfast.platform.plugins.plugin_utils._helm import declarations
from tests.integration.api_server import api_server
from tests.integration.helm.addons import OPTIONS, expand
from tests.integration.kubernetes.conftest import Cluster
from tests.lab import kubernetes_apps
from tests.lab.running import ROOT
from tests.lab.site import MIRROR

Object = dict[str, Any]

ADDONS = declarations.known_addons()
#: The add-ons whose CRDs another one uses, beyond its `x-addons`.
AFTER = {"argo-cd": ["traefik"]}
#: Values that turn off the hooks that wait for a Job.
NO_JOBS = {"cert-manager": {"startupapicheck": {"enabled": False}}, "argo-cd": {"redisSecretInit": {"enabled": False}}}
#: Mappings that a chart copies whole, although its defaults have some keys.
COPIED = re.compile(
    r"(^|\.)(affinity|podAnnotations|podSecurityContext|securityContext\.context|service\.spec|configs\.(cm|params))$"
)
LEVELS = ["privileged", "baseline", "restricted"]
ENFORCE = "pod-security.kubernetes.io/enforce"
#: Options that refer to something that the site lacks, and the message.
UNDECLARED = {
    **{
        name: ({"secret": "shop/other"}, "add shop.other to site_secrets")
        for name in ("cert-manager", "external-secrets", "argo-cd")
    },
    "metallb": ({"layer2": {"x": ["10.0.9.0/28"]}}, "metallb.options.layer2.x: no Kubernetes node is in the zone x"),
}


def needed(name: str) -> list[str]:
    return [*ADDONS[name].get("x-addons", ()), *AFTER.get(name, ()), name]


def missing_manifests(name: str) -> list[str]:
    """Return the checksums of the files that the action would have to download."""
    template = (ROOT / f"roles/kubernetes_apps/templates/_addons/{name}.yml.j2").read_text(encoding="utf-8")
    return [one for one in re.findall("[0-9a-f]{64}", template) if not (MIRROR / f"manifests/{one}.yaml").is_file()]


@pytest.fixture(scope="module")
def expanded(tmp_path_factory: pytest.TempPathFactory) -> Object:
    cases = {
        name: {one: {"options": OPTIONS.get(one, {})} for one in [*schema.get("x-addons", ()), name]}
        for name, schema in ADDONS.items()
        if not missing_manifests(name)
    }
    for name, (options, _) in UNDECLARED.items():
        cases[f"undeclared {name}"] = {name: {"options": OPTIONS[name] | options}}
    cases["newer istio"] = {"istio": {"version": "1.99.0"}}
    return expand(tmp_path_factory.mktemp("addons"), cases)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    """An API server of its own, because CRDs stay. It calls no webhook."""
    with api_server(tmp_path_factory.mktemp("addons") / "cluster") as running, pytest.MonkeyPatch.context() as patch:
        running.kill()
        running.options = [
            "--disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook",
            "--enable-aggregator-routing",  # a conversion webhook has no endpoints, so no address is dialed
            "--watch-cache=false",
        ]
        running.start()
        running.kubectl("create", "namespace", "shop")
        patch.setenv("PATH", f"{kubernetes_apps.helm().parent}:{running.binaries}:{os.environ['PATH']}")
        patch.setenv("KUBECONFIG", str(running.kubeconfig))
        yield running


def releases_of(expanded: Object, name: str) -> list[Release]:
    """Return an add-on's own releases."""
    if missing := missing_manifests(name):
        pytest.skip(f"the mirror lacks manifests/{missing[0]}.yaml")
    assert "payload" in expanded[name], expanded[name]["msg"]
    return [Release(**one) for one in expanded[name]["payload"] if one["key"].split()[0].endswith(f".{name}")]


def archive(release: Release) -> Path:
    (source,) = release.sources
    name = f"{source['chart'].rpartition('/')[2]}-{source['version']}.tgz"
    for directory in ("addons", "charts"):
        if (path := MIRROR / "vendor" / directory / name).is_file():
            return path
    pytest.skip(f"the mirror lacks vendor/addons/{name}")


def offline(release: Release) -> Release:
    """Return the release with the mirror's chart, and without anything that waits for a pod."""
    if release.sources:
        release = replace(release, sources=(), archive=base64.b64encode(archive(release).read_bytes()).decode())
    return replace(release, wait=False, timeout=120, values={**release.values, **NO_JOBS.get(release.name, {})})


def reconcile(cluster: Cluster, releases: list[Release], *, check: bool = False) -> Outcome:
    with tempfile.TemporaryDirectory() as home:
        run = Releases(connect(str(cluster.kubeconfig)), Helm(str(cluster.kubeconfig), Path(home), ""), ())
        run.run(releases, check=check, prune=False)
    return run.outcome


def stored_objects(release: Release) -> list[Object]:
    argv = ["helm", "get", "manifest", release.name, f"--namespace={release.namespace}"]
    text = subprocess.run(argv, capture_output=True, text=True, check=True).stdout
    return [one for one in yaml.load_all(text, Loader=yaml.CSafeLoader) if one]


def refusals(core: client.CoreV1Api, namespace: str, pods: list[Object]) -> list[str]:
    """Return why Pod Security Admission refuses these pod templates."""
    found = []
    for pod in pods:
        try:
            core.create_namespaced_pod(namespace, {"metadata": {"name": "test"}, "spec": pod["spec"]}, dry_run="All")
        except client.ApiException as error:
            found.append(json.loads(error.body)["message"])
    assert [message for message in found if "violates PodSecurity" not in message] == []
    return found


def check_pod_security(core: client.CoreV1Api, release: Release, pods: list[Object]) -> None:
    assert core.read_namespace(release.namespace).metadata.labels[ENFORCE] == release.pod_security
    assert refusals(core, release.namespace, pods) == []
    # The helper pods of local-path-provisioner are not in its chart.
    if release.pod_security != "restricted" and release.name != "local-path-provisioner":
        stricter = LEVELS[LEVELS.index(release.pod_security) + 1]
        name = f"stricter-{release.name}"
        core.create_namespace({"metadata": {"name": name, "labels": {ENFORCE: stricter}}})
        assert refusals(core, name, pods), f"{stricter} is enough"


def check_workload(workload: Object, budgets: list[Object]) -> None:
    pod, name = workload["spec"]["template"], workload["metadata"]["name"]
    assert all(container["resources"]["requests"] for container in pod["spec"]["containers"]), name
    annotations = pod["metadata"].get("annotations") or {}
    assert ("prometheus.io/scrape" in annotations) == ("prometheus.io/port" in annotations), name
    if workload["spec"].get("replicas", 1) == 1:
        return

    def selects(selector: Object) -> bool:
        return selector["matchLabels"].items() <= pod["metadata"]["labels"].items()

    apart = pod["spec"].get("affinity", {}).get("podAntiAffinity", {})
    terms = [one["podAffinityTerm"] for one in apart.get("preferredDuringSchedulingIgnoredDuringExecution", ())]
    terms += pod["spec"].get("topologySpreadConstraints", [])
    assert any(one["topologyKey"].endswith("/zone") and selects(one["labelSelector"]) for one in terms), name
    assert sum(selects(budget["spec"]["selector"]) for budget in budgets) == 1, name


@pytest.mark.parametrize("name", ADDONS)
def test_addon_is_installed_and_then_unchanged(expanded: Object, cluster: Cluster, name: str) -> None:
    releases = [offline(release) for one in needed(name) for release in releases_of(expanded, one)]
    own = [offline(release) for release in releases_of(expanded, name)]
    actions = reconcile(cluster, releases).actions
    assert {actions.get(release.id) for release in own} == {"installed"}
    again = reconcile(cluster, own, check=True)
    assert (again.actions, again.diff, again.warnings) == ({}, [], [])

    core = client.CoreV1Api(config.new_client_from_config(str(cluster.kubeconfig)))
    stored = {release.id: stored_objects(release) for release in own}
    budgets = [one for objects in stored.values() for one in objects if one["kind"] == "PodDisruptionBudget"]
    for release in own:
        definitions = [one for one in stored[release.id] if one["kind"] == "CustomResourceDefinition"]
        kept = {one["metadata"].get("annotations", {}).get("helm.sh/resource-policy") for one in definitions}
        # MetalLB's chart cannot keep its CRDs, so its removal needs a confirmation.
        assert kept <= {"keep"} or name == "metallb"
        if objects := [one for one in stored[release.id] if one not in definitions]:
            options = ["--server-side", "--force-conflicts", "--dry-run=server", "--validate=strict", "-f", "-"]
            for one in objects:
                one["metadata"].setdefault("namespace", release.namespace)
            cluster.kubectl("apply", *options, stdin="\n".join(map(json.dumps, objects)))
        if workloads := [one for one in objects if one["kind"] in ("Deployment", "DaemonSet", "StatefulSet")]:
            check_pod_security(core, release, [one["spec"]["template"] for one in workloads])
            for workload in workloads:
                check_workload(workload, budgets)


def unknown_keys(values: Object, defaults: Any, templates: str, parent: str = "") -> Iterator[str]:
    """Yield the keys that are neither in a chart's defaults nor read by its templates."""
    for key, value in values.items():
        path = f"{parent}.{key}".lstrip(".")
        if key not in defaults:
            if not re.search(rf"\.Values\.{re.escape(path)}\b", templates):
                yield path
        elif isinstance(value, dict) and defaults[key] and not COPIED.search(path):
            yield from unknown_keys(value, defaults[key], templates, path)


def read_chart(path: Path) -> tuple[Object, str]:
    """Return a chart's default values, and the text of its templates."""
    with tarfile.open(path) as tar:
        files = {one.name.partition("/")[2]: file.read() for one in tar if (file := tar.extractfile(one))}
    defaults = yaml.load(files["values.yaml"], Loader=yaml.CSafeLoader)
    templates = b"".join(text for name, text in files.items() if name.startswith("templates/")).decode()
    return defaults.get("_internal_defaults_do_not_set", defaults), templates  # Istio nests its defaults


@pytest.mark.parametrize("name", [name for name in ADDONS if name != "pod-metrics"])
def test_chart_knows_every_value(expanded: Object, name: str) -> None:
    charts = [release for release in releases_of(expanded, name) if release.sources]
    assert charts
    for release in charts:
        values = {**release.values, "replicaCuont": 2}
        assert list(unknown_keys(values, *read_chart(archive(release)))) == ["replicaCuont"]


@pytest.mark.parametrize("name", UNDECLARED)
def test_what_the_site_does_not_declare_is_refused_by_name(expanded: Object, name: str) -> None:
    assert UNDECLARED[name][1] in expanded[f"undeclared {name}"]["msg"]


def test_istios_version_applies_to_both_charts(expanded: Object) -> None:
    sources = [source for release in expanded["newer istio"]["payload"] for source in release.get("sources", ())]
    assert {source["chart"]: source["version"] for source in sources} == {"base": "1.99.0", "istiod": "1.99.0"}
