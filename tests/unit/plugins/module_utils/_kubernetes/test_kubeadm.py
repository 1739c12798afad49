# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The membership state derived from a host's files, the kubeadm configuration, and static pod restarts."""

from __future__ import annotations

import base64
import json
import re
import subprocess
from contextlib import nullcontext
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import CommandResult, Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import kubeadm as kubernetes_kubeadm
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import member, static
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.client import UnreachableError


@pytest.mark.parametrize(
    ("host", "live", "standing"),
    [
        (kubernetes_kubeadm.HostState(joined=True), True, "member"),
        (kubernetes_kubeadm.HostState(joined=True), False, "member"),
        (kubernetes_kubeadm.HostState(joined=False), True, "joinable"),
        (kubernetes_kubeadm.HostState(joined=False), False, "unformed"),
        (kubernetes_kubeadm.HostState(joined=True, unfinished="join"), True, "joinable"),
        (kubernetes_kubeadm.HostState(joined=True, unfinished="init"), True, "founding"),
        (kubernetes_kubeadm.HostState(joined=False, unfinished="init"), False, "founding"),
        (kubernetes_kubeadm.HostState(joined=True, unfinished="restore"), False, "unformed"),
    ],
)
def test_membership_state_follows_from_host_and_cluster(
    host: kubernetes_kubeadm.HostState, live: bool, standing: str
) -> None:
    assert kubernetes_kubeadm.membership_state(host, live=live) == standing


def test_configuration_is_pinned_to_the_installed_version() -> None:
    config = "kind: InitConfiguration\n---\nkubernetesVersion: v1.37.0\nkind: ClusterConfiguration\n"
    assert "kubernetesVersion: v1.36.3\n" in kubernetes_kubeadm.pin_config(config, "v1.36.3")


def test_running_etcd_image_tag_is_kept() -> None:
    config = "etcd:\n  local:\n    imageTag: 3.6.8-0\nkubernetesVersion: v1.37.0\n"
    assert "    imageTag: 3.6.6-0\n" in kubernetes_kubeadm.pin_config(config, "v1.36.3", "3.6.6-0")
    assert "    imageTag: 3.6.8-0\n" in kubernetes_kubeadm.pin_config(config, "v1.36.3")


@pytest.mark.parametrize(
    ("stopped", "existing", "kept"),
    [
        (False, "/var/lib/etcd", "/var/lib/etcd"),  # a cluster keeps the directory it was bootstrapped with
        (True, "/var/lib/etcd", "/var/lib/etcd"),  # even while its pods are stopped
        (False, "", "/var/lib/kubernetes/etcd"),
    ],
)
def test_etcd_member_keeps_its_data_directory(
    stopped: bool, existing: str, kept: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    directories = [tmp_path / "manifests", tmp_path / "stopped"]
    for name, manifest_dir in zip(("MANIFESTS", "STOPPED"), directories, strict=True):
        manifest_dir.mkdir()
        monkeypatch.setattr(kubernetes_kubeadm, name, manifest_dir)
    if existing:
        (directories[stopped] / "etcd.yaml").write_text(f"  - command:\n    - etcd\n    - --data-dir={existing}\n")
    monkeypatch.setattr(kubernetes_kubeadm, "run", lambda *_, **__: CommandResult(0, "v1.36.3\n", ""))
    config = "kind: ClusterConfiguration\netcd:\n  local:\n    dataDir: /var/lib/kubernetes/etcd\n"
    assert f"    dataDir: {kept}\n" in kubernetes_kubeadm.Kubeadm(config).config


@pytest.mark.parametrize(
    ("declared", "more", "checks"),
    [
        ([], "", []),
        (["SystemVerification"], "DirAvailable--var-lib-etcd", ["DirAvailable--var-lib-etcd", "SystemVerification"]),
        (["SystemVerification"], "all", ["all"]),  # kubeadm rejects `all` combined with other checks
        (["all"], "DirAvailable--var-lib-etcd", ["all"]),
    ],
)
def test_ignored_preflight_errors_are_merged(declared: list[str], more: str, checks: list[str]) -> None:
    line = "kind: InitConfiguration\nnodeRegistration:\n  ignorePreflightErrors: {}\n  name: a\n"
    assert kubernetes_kubeadm.ignore_preflight_check(line.format(json.dumps(declared)), more) == line.format(
        json.dumps(checks)
    )


def test_new_member_accepts_nonempty_directory_but_not_old_etcd_data(tmp_path: Path) -> None:
    config = f"etcd:\n  local:\n    dataDir: {tmp_path}\n"
    (tmp_path / "lost+found").mkdir()
    (tmp_path / "holdfast").mkdir()
    # As kubeadm names it: [ERROR DirAvailable--var-lib-etcd].
    assert kubernetes_kubeadm.check_data_dir(config) == "DirAvailable-" + str(tmp_path).replace("/", "-")
    assert kubernetes_kubeadm.check_data_dir("") == ""
    (tmp_path / "member").mkdir()
    with pytest.raises(Failed, match="contains data of a previous etcd member"):
        kubernetes_kubeadm.check_data_dir(config)


def test_leaving_node_moves_aside_only_its_own_etcd_data(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(kubernetes_kubeadm, "MANIFESTS", tmp_path)
    monkeypatch.setattr(kubernetes_kubeadm, "NETWORK", ())
    monkeypatch.setattr(kubernetes_kubeadm, "run", lambda *_, **__: CommandResult(0, "", ""))
    data = tmp_path / "etcd"
    (tmp_path / "etcd.yaml").write_text(f"    - --data-dir={data}\n")
    for name in ("member", "holdfast", "removed/member"):
        (data / name).mkdir(parents=True)
        (data / name / "db").write_text(name)
    assert kubernetes_kubeadm.reset()
    assert {path.relative_to(data).as_posix(): path.read_text() for path in data.rglob("db")} == {
        "holdfast/db": "holdfast",
        "removed/member/db": "member",
    }


def test_pod_processes_exclude_other_services_with_the_same_binary(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    groups = {"7": "0::/kubepods.slice/kubepods-burstable.slice/cri-containerd-1.scope", "8": "0::/system.slice/etcd"}
    for process, group in groups.items():
        (tmp_path / process).mkdir()
        (tmp_path / process / "cgroup").write_text(group)
    monkeypatch.setattr(static, "run", lambda *_, **__: CommandResult(0, "7\n8\n9\n", ""))
    assert static.processes("etcd", tmp_path) == ["7"]


def test_image_tag_is_read_from_the_manifest() -> None:
    assert static.tag("    image: registry.example.org:5000/etcd:3.6.8-0\n    name: etcd\n") == "3.6.8-0"
    assert static.tag("") == ""


def test_joining_node_must_match_the_cluster_version() -> None:
    member.check_version("v1.36.3", "v1.36.3")
    member.check_version("v1.36.3", "")
    with pytest.raises(Failed, match=r"kubelet v1\.36\.3, but the cluster runs v1\.35\.4\. Upgrade the cluster first"):
        member.check_version("v1.36.3", "v1.35.4")


def test_bootstrap_tokens_are_well_formed_and_unique() -> None:
    tokens = {".".join(kubernetes_kubeadm.bootstrap_token()) for _ in range(20)}
    assert len(tokens) == 20
    assert all(re.fullmatch(r"[a-z0-9]{6}\.[a-z0-9]{16}", token) for token in tokens)


def test_bootstrap_token_allows_authentication_only_and_expires() -> None:
    secret = kubernetes_kubeadm.token_secret("abcdef", "0123456789abcdef", "2026-11-22T04:00:00Z")
    assert secret["metadata"] == {"name": "bootstrap-token-abcdef", "namespace": "kube-system"}
    data = secret["stringData"]
    assert isinstance(data, dict)
    assert data["usage-bootstrap-authentication"] == "true"
    assert data["usage-bootstrap-signing"] == "false"
    assert data["expiration"] == "2026-11-22T04:00:00Z"


def test_discovery_kubeconfig_contains_the_ca_and_the_user() -> None:
    kubeconfig = json.loads(
        kubernetes_kubeadm.discovery_kubeconfig({"token": "abcdef.0123456789abcdef"}, "https://127.0.0.1:7443", b"CA")
    )
    assert kubeconfig["users"][0]["user"] == {"token": "abcdef.0123456789abcdef"}
    assert base64.b64decode(kubeconfig["clusters"][0]["cluster"]["certificate-authority-data"]) == b"CA"


MANIFEST = """spec:
  containers:
  - command:
    - etcd
    - --heartbeat-interval=100
{first}    - --name=a
"""
BOOTSTRAPPED = MANIFEST.format(first="    - --initial-cluster=a=https://10.0.0.1:2380\n")
JOINED = MANIFEST.format(
    first="    - --initial-cluster=a=https://10.0.0.1:2380,b=https://10.0.0.2:2380\n"
    "    - --initial-cluster-state=existing\n"
)


def pods(etcd: str, api: str = "api") -> dict[str, str]:
    return {"etcd": etcd, "kube-apiserver": api, "kube-controller-manager": "m", "kube-scheduler": "s"}


@pytest.mark.parametrize(
    ("before", "after", "found"),
    [
        (pods(BOOTSTRAPPED), pods(BOOTSTRAPPED), {}),
        (pods(JOINED), pods(BOOTSTRAPPED), {}),  # the initial-cluster flags do not count as a change
        (pods(BOOTSTRAPPED), pods(BOOTSTRAPPED, "new"), {"kube-apiserver": "new"}),
        (pods(JOINED), pods(BOOTSTRAPPED.replace("=100", "=250")), {"etcd": JOINED.replace("=100", "=250")}),
        (pods(""), pods(BOOTSTRAPPED), {"etcd": BOOTSTRAPPED}),
    ],
)
def test_manifest_changes_ignore_and_keep_initial_cluster_flags(
    before: dict[str, str], after: dict[str, str], found: dict[str, str]
) -> None:
    assert static.changed_manifests(before, after) == found


def test_initial_cluster_flags_are_replaced_in_the_etcd_manifest() -> None:
    first = "".join(line for line in JOINED.splitlines(keepends=True) if "initial-cluster" in line)
    assert static.with_initial_cluster(BOOTSTRAPPED, first) == JOINED


def pod(ready: str, content: str = "") -> dict[str, object]:
    return {"status": {"conditions": [{"type": "Ready", "status": ready, "message": content}]}}


@pytest.mark.parametrize(
    ("found", "reason"),
    [
        (None, "the kubelet has not started it"),
        (pod("True"), ""),
        (pod("False", "containers with unready status"), "containers with unready status"),
        (pod("False"), "no reason reported"),
    ],
)
def test_static_pod_reports_why_it_is_not_ready(found: dict[str, object] | None, reason: str) -> None:
    assert static.pod_problem(found) == reason


def test_configuration_is_split_into_documents_by_kind() -> None:
    text = "kind: InitConfiguration\na: 1\n---\nb: 2\nkind: ClusterConfiguration\n"
    assert kubernetes_kubeadm.split_documents(text) == {
        "InitConfiguration": "kind: InitConfiguration\na: 1",
        "ClusterConfiguration": "b: 2\nkind: ClusterConfiguration",
    }


def test_missing_cluster_configuration_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    content = "a: 1\nkind: InitConfiguration\n"
    monkeypatch.setattr(
        kubernetes_kubeadm, "run", lambda argv, **_: CommandResult(0, "v1.36.3\n" if "version" in argv else content, "")
    )
    with pytest.raises(Failed, match="no document of kind ClusterConfiguration"):
        kubernetes_kubeadm.Kubeadm(content).cluster_configuration()


def started(timestamp: str) -> dict[str, object]:
    return {"status": {"containerStatuses": [{"state": {"running": {"startedAt": timestamp}}}]}}


@pytest.mark.parametrize(
    ("found", "restarted"),
    [
        (started("2026-11-22T04:00:00Z"), True),  # startedAt has a resolution of one second
        (started("2026-11-22T04:00:09Z"), True),
        (started("2026-11-22T03:59:58Z"), False),
        ({"status": {"containerStatuses": [{"state": {"waiting": {}}}]}}, False),
        (None, False),
    ],
)
def test_pod_restart_is_detected_from_container_start_time(found: dict[str, object] | None, restarted: bool) -> None:
    ended = 1795320000.5  # 2026-11-22T04:00:00.5Z
    assert (static.not_restarted_since(found, ended) == "") == restarted


def test_only_kubeadm_managed_certificates_near_expiry_are_listed() -> None:
    certificates = [
        {"name": "apiserver", "missing": False, "externallyManaged": False, "residualTime": 99},
        {"name": "etcd-peer", "missing": False, "externallyManaged": False, "residualTime": 100},
        {"name": "super-admin.conf", "missing": True, "externallyManaged": False, "residualTime": 0},
        {"name": "front-proxy-client", "missing": False, "externallyManaged": True, "residualTime": 0},
    ]
    assert member.expiring_certificates(json.dumps({"certificates": certificates}), 100) == ["apiserver"]


def test_missing_subject_alternative_names_are_listed(tmp_path: Path) -> None:
    file = tmp_path / "apiserver.crt"
    names = "subjectAltName=DNS:control-a1,DNS:Api.example.org,IP:10.78.1.11,IP:fd00::1"
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", "/dev/null"]
    argv = ["openssl", "req", "-x509", "-subj", "/CN=x", "-addext", names, *key, "-out", str(file)]
    subprocess.run(argv, check=True, capture_output=True)
    assert not member.missing_names(file, ["api.example.org", "10.78.1.11", "fd00:0::1", "control-a1"])
    assert member.missing_names(file, ["example.org", "10.78.1.1", "fd00::2", "control-a1"]) == [
        "example.org",
        "10.78.1.1",
        "fd00::2",
    ]


KUBEADM = """#!/bin/sh
case $1 in
version) echo v1.36.3 ;;
*)
    directory=$(sed -n 's/^certificatesDir: //p')
    test -s $directory/ca.key && $FAIL || exit 1
    echo new > $directory/$4.crt
    echo new > $directory/$4.key ;;
esac
"""


@pytest.mark.parametrize("fails", [False, True])
def test_certificate_is_replaced_only_if_kubeadm_succeeds(
    fails: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    binary, pki = tmp_path / "kubeadm", tmp_path / "pki"
    binary.write_text(KUBEADM)
    binary.chmod(0o755)
    pki.mkdir()
    for name in ("ca.crt", "ca.key", "apiserver.crt", "apiserver.key"):
        (pki / name).write_text("old\n")
    monkeypatch.setattr(kubernetes_kubeadm, "PKI", pki)
    monkeypatch.setenv("FAIL", str(not fails).lower())
    kubeadm = kubernetes_kubeadm.Kubeadm("apiVersion: v1\nkind: ClusterConfiguration\n", program=str(binary))
    with pytest.raises(Failed) if fails else nullcontext():
        kubeadm.reissue_certificate("apiserver")
    remaining = {path.name: path.read_text().strip() for path in pki.iterdir()}
    expected = "old" if fails else "new"
    assert remaining == {"ca.crt": "old", "ca.key": "old", "apiserver.crt": expected, "apiserver.key": expected}


class Machine:
    """A fake control plane node. Each process runs as long as its manifest exists."""

    def __init__(self, root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.manifests, self.aside = root / "manifests", root / "aside"
        self.manifests.mkdir()
        monkeypatch.setattr(static, "MANIFESTS", self.manifests)
        monkeypatch.setattr(static, "STOPPED", self.aside)
        monkeypatch.setattr(static, "run", self.run)
        monkeypatch.setattr(static, "processes", self.processes)
        for name in static.PODS:
            (self.manifests / f"{name}.yaml").write_text(f"old {name}")
        self.ended: list[str] = []

    def run(self, _argv: list[str], **_: object) -> CommandResult:
        return CommandResult(0, "", "")

    def processes(self, name: str) -> list[str]:
        existing = (self.manifests / f"{name}.yaml").exists()
        if not existing:
            self.ended.append(name)
        return ["1"] if existing else []

    def get(self, _path: str) -> dict[str, object]:
        return {"status": {**started("2099-01-01T00:00:00Z")["status"], **pod("True")["status"]}}


def test_api_server_stops_before_etcd_and_keeps_its_manifest(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    machine = Machine(tmp_path, monkeypatch)
    static.Pods(machine, "a").restart_or_roll_back({"etcd": "new etcd", "kube-scheduler": "new kube-scheduler"}, 5)
    assert machine.ended == ["kube-apiserver", "etcd", "kube-scheduler"]
    assert static.current_manifests() == {
        "etcd": "new etcd",
        "kube-apiserver": "old kube-apiserver",
        "kube-controller-manager": "old kube-controller-manager",
        "kube-scheduler": "new kube-scheduler",
    }
    assert not list(machine.aside.iterdir())


FLAG, REASON = "oidc-issuer-url", "kube-apiserver is not ready"


def fail_api_server(machine: Machine, monkeypatch: pytest.MonkeyPatch, text: str) -> None:
    """Make the API server fail as long as its manifest contains `text`."""

    def wait(*_: object) -> None:
        if text in (machine.manifests / "kube-apiserver.yaml").read_text():
            raise Failed(REASON)

    monkeypatch.setattr(static.Pods, "_wait", wait)


def test_manifests_are_rolled_back_when_a_pod_is_not_ready(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    machine = Machine(tmp_path, monkeypatch)
    monkeypatch.setattr(static, "RESTART_MARKER", tmp_path / "beginning")
    fail_api_server(machine, monkeypatch, FLAG)
    before = static.current_manifests()
    new = {"etcd": "    image: etcd:2\n", "kube-apiserver": f"--{FLAG}", "kube-scheduler": "new"}
    with (
        pytest.raises(static.RolledBackError, match=f"(?s){REASON}.*Rolled back to the previous manifests, now ready"),
        static.restarting(),
    ):
        static.Pods(machine, "a").restart_or_roll_back(new, 5)
    assert static.current_manifests() == {**before, "etcd": new["etcd"]}, "an etcd version change can't be rolled back"
    assert static.read_restart_state() == "", "the restart was not interrupted"


def test_failed_rollback_reports_both_errors(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    machine = Machine(tmp_path, monkeypatch)
    fail_api_server(machine, monkeypatch, "")
    with pytest.raises(
        Failed, match=f"(?s){REASON}.*The rollback to the previous manifests also failed: {REASON}"
    ) as failed:
        static.Pods(machine, "a").restart_or_roll_back({"kube-apiserver": "new"}, 5)
    assert not isinstance(failed.value, static.RolledBackError)
    assert static.current_manifests()["kube-apiserver"] == "old kube-apiserver"


class UnreachableApi:
    """A cluster in which no API server responds."""

    def get(self, _path: str) -> dict[str, object]:
        raise UnreachableError("no response")


def test_cluster_version_is_empty_when_no_api_server_responds() -> None:
    """The manifests must still be compared: new manifests may be what the API server needs."""
    assert member.version(UnreachableApi()) == ""


def test_pod_restart_in_progress_is_distinguished_from_interrupted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(static, "RESTART_MARKER", tmp_path / "beginning")
    assert static.read_restart_state() == ""
    with static.restarting():
        assert static.read_restart_state() == static.BUSY
    assert static.read_restart_state() == ""
    with pytest.raises(Failed), static.restarting():
        raise Failed("a pod is not ready")
    assert static.read_restart_state() == static.INTERRUPTED
