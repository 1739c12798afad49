# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Control plane static pods: compare their manifests with what kubeadm would write, and replace them.

kubeadm writes manifests only during init, join and upgrade. The desired manifests come from a dry run of its phases, so
a changed flag takes effect without this module knowing kubeadm's templates.
"""

from __future__ import annotations

import fcntl
import re
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path

from .._cluster import host_lock
from .._host import durable
from .._host.run import Failed, run
from .._host.wait import until
from .client import Client, Object, UnreachableError, not_ready_reason, parse_timestamp
from .kubeadm import KUBERNETES, MANIFESTS, STOPPED, Kubeadm

#: In update order: dependencies first.
PODS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")

#: Their process names, which the kernel truncates to 15 characters.
PROCESSES = {pod: pod[:15] for pod in PODS}

#: The systemd unit that runs the pods.
KUBELET = "kubelet.service"

#: Exists while static pods restart. The process that restarts them holds a lock on it, released when it exits.
RESTART_MARKER = KUBERNETES / "holdfast-beginning"
BUSY, INTERRUPTED = "busy", "interrupted"

#: Flags that etcd reads only at its first start, and whose values kubeadm knows only then.
_INITIAL_CLUSTER_FLAGS = re.compile(r"(?m)^ *- --initial-cluster(?:-state)?=.*\n")

_IMAGE = re.compile(r"(?m)^ *image: (\S+)$")
#: Seconds after which a restarted kubelet has synced its pods; it does so every ten seconds.
_STABLE_SECONDS = 20

_POD = "/api/v1/namespaces/kube-system/pods"


def desired_manifests(kubeadm: Kubeadm) -> dict[str, str]:
    """Return the manifests that kubeadm would write on this host, by pod. Raises Failed."""
    with tempfile.TemporaryDirectory(prefix="holdfast-kubeadm-") as directory:
        env = {"KUBEADM_INIT_DRYRUN_DIR": directory}
        kubeadm("init", "phase", "control-plane", "all", "--dry-run", env=env)
        kubeadm("init", "phase", "etcd", "local", "--dry-run", env=env)
        return {pod: Path(directory, f"{pod}.yaml").read_text(encoding="utf-8") for pod in PODS}


def current_manifests() -> dict[str, str]:
    """Return the current manifests by pod; empty for a missing one."""
    files = {pod: MANIFESTS / f"{pod}.yaml" for pod in PODS}
    return {pod: file.read_text(encoding="utf-8") if file.is_file() else "" for pod, file in files.items()}


def image(manifest: str) -> str:
    """Return a manifest's image reference; empty if there is none."""
    match = _IMAGE.search(manifest)
    return match[1] if match else ""


def tag(manifest: str) -> str:
    """Return the version tag of a manifest's image; empty if there is none."""
    return image(manifest).rpartition(":")[2]


def with_initial_cluster(manifest: str, first: str) -> str:
    """Return an etcd manifest with its initial cluster flags replaced by the given lines, one flag per line."""
    match = _INITIAL_CLUSTER_FLAGS.search(manifest)
    if not match:
        return manifest
    return manifest[: match.start()] + first + _INITIAL_CLUSTER_FLAGS.sub("", manifest[match.start() :])


def changed_manifests(before: Mapping[str, str], after: Mapping[str, str]) -> dict[str, str]:
    """Return the manifests that must be written, by pod. etcd keeps its existing initial cluster flags."""
    changed = {}
    for pod in PODS:
        text = after[pod]
        if pod == "etcd" and before[pod]:
            text = with_initial_cluster(text, "".join(_INITIAL_CLUSTER_FLAGS.findall(before[pod])))
        if text != before[pod]:
            changed[pod] = text
    return changed


def stop(pods: Sequence[str], seconds: float, *, kill: bool = False) -> None:
    """Move the pods' manifests aside and wait until their processes exit. Raises Failed.

    Processes are checked directly because a control plane kubelet cannot report without its own API server.

    kill: for pods whose state is discarded. Skips the graceful shutdown, which takes an API server 30 seconds. The
    kubelet is stopped first, until `restart`: it may have been waiting minutes for the API and would start the pods it
    had cached. No other run may start the kubelet or the pods until `release`.
    """
    if kill:
        host_lock.hold("kubernetes", [KUBELET])
        RESTART_MARKER.touch()
        run(["systemctl", "stop", KUBELET])
    STOPPED.mkdir(mode=0o700, exist_ok=True)
    for pod in pods:
        manifest = MANIFESTS / f"{pod}.yaml"
        if manifest.exists():
            manifest.replace(STOPPED / manifest.name)

    def running() -> list[str]:
        pids_by_pod = {pod: processes(pod) for pod in pods}
        ids = [process for pids in pids_by_pod.values() for process in pids]
        if ids and kill:
            run(["kill", "-KILL", *ids], check=False)
        return [pod for pod, pids in pids_by_pod.items() if pids]

    remaining = until(running, seconds, 1)
    if remaining:
        raise Failed(f"{', '.join(remaining)}: still running {seconds:g} s after the manifest was removed")


def processes(pod: str, proc: Path = Path("/proc")) -> list[str]:
    """Return the PIDs of a pod's binary, excluding same-named processes outside pods, such as PostgreSQL's etcd."""
    pids = run(["pgrep", "-x", PROCESSES[pod]], check=False).out.split()
    return [process for process in pids if "/kubepods" in _read(proc / process / "cgroup")]


def _read(file: Path) -> str:
    try:
        return file.read_text(encoding="utf-8")
    except OSError:  # the process has exited
        return ""


def start(pod: str) -> None:
    """Move a pod's manifest back into place."""
    manifest = STOPPED / f"{pod}.yaml"
    if manifest.exists():
        manifest.replace(MANIFESTS / manifest.name)


def restart(pod: str) -> None:
    """Move a pod's manifest back and start the kubelet, which was stopped before the pod."""
    start(pod)
    run(["systemctl", "start", KUBELET])


def release() -> None:
    """Allow other runs to manage the static pods again, after `stop` with `kill`."""
    RESTART_MARKER.unlink(missing_ok=True)
    host_lock.release([KUBELET])


def start_all() -> None:
    """Move the manifests of all stopped pods back into place."""
    for pod in PODS:
        start(pod)


@contextmanager
def restarting() -> Iterator[None]:
    """Mark static pods as restarting for the duration of the context."""
    with RESTART_MARKER.open("w", encoding="utf-8") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        try:
            yield
        except RolledBackError:
            RESTART_MARKER.unlink()
            raise
        RESTART_MARKER.unlink()


def read_restart_state() -> str:
    """Return BUSY while a run is restarting static pods, INTERRUPTED if that run was killed, and otherwise empty."""
    try:
        with RESTART_MARKER.open(encoding="utf-8") as file:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except FileNotFoundError:
        return ""
    except BlockingIOError:
        return BUSY
    return INTERRUPTED


class RolledBackError(Failed):
    """Pods did not become ready with the new manifests; the previous ones were restored and are ready."""


class Pods:
    """The static pods of one node, as seen through the API."""

    def __init__(self, client: Client, node: str) -> None:
        """Store the client and node name."""
        self.client, self.node = client, node

    def _pod(self, pod: str) -> Object | None:
        return self.client.get(f"{_POD}/{pod}-{self.node}")

    def restart_or_roll_back(self, manifests: Mapping[str, str], seconds: float) -> None:
        """Restart pods with these manifests and wait until they are ready.

        On failure, rolls back to the previous manifests and raises RolledBackError, or Failed if that fails too.
        """
        before = current_manifests()
        try:
            self._restart(manifests, seconds)
        except Failed as failure:
            previous = rollback_manifests(before, current_manifests())
            if not previous:
                raise
            try:
                self._restart(previous, seconds)
            except Failed as rollback_failure:
                raise Failed(
                    f"{failure}\nThe rollback to the previous manifests also failed: {rollback_failure}"
                ) from failure
            raise RolledBackError(
                f"{failure}\nRolled back to the previous manifests, now ready: {', '.join(previous)}"
            ) from failure

    def _restart(self, manifests: Mapping[str, str], seconds: float) -> None:
        """Restart pods with these manifests, all at once, and wait until they are ready. Raises Failed.

        The API server stops before etcd. Otherwise it would wait for etcd, and the kubelet for the API server: 30
        seconds per pod.
        """
        others = [pod for pod in manifests if pod != "kube-apiserver"]
        first = ["kube-apiserver"] if len(others) < len(manifests) or "etcd" in manifests else []
        try:
            stop(first, seconds)
            stop(others, seconds)
            stopped_at = time.time()
            for pod, manifest in manifests.items():
                durable.write(STOPPED / f"{pod}.yaml", manifest, 0o600)
        finally:
            start_all()
        for pod in first + others:
            self._wait(pod, lambda live: pod_problem(live) or not_restarted_since(live, stopped_at), seconds)

    def wait_until_stable(self, seconds: float) -> None:
        """Wait until all pods are ready and none has restarted for a while. Raises Failed.

        A kubelet of a different version may treat a pod as changed and recreate it, a few seconds after starting.
        """
        seen: list[tuple[str, str]] = []
        since = time.monotonic()

        def poll() -> str:
            nonlocal seen, since
            pods = {pod: self._pod(pod) for pod in PODS}
            current = [(_hash(pod), str(_started_at(pod))) for pod in pods.values()]
            if current != seen:
                seen, since = current, time.monotonic()
            problems = [f"{pod}: {reason}" for pod, live in pods.items() if (reason := pod_problem(live))]
            if not problems and time.monotonic() - since < _STABLE_SECONDS:
                return "static pods restarted moments ago"
            return "; ".join(problems)

        reason = self._until(poll, seconds)
        if reason:
            raise Failed(f"the control plane on {self.node} is not ready after {seconds:g} s: {reason}")

    def _until(self, poll: Callable[[], str], seconds: float) -> str:
        def tolerant_poll() -> str:
            try:
                return poll()
            except UnreachableError as error:  # this is the cluster's only API server
                return str(error)

        return until(tolerant_poll, seconds, 1)

    def _wait(self, pod: str, check: Callable[[Object | None], str], seconds: float) -> None:
        reason = self._until(lambda: check(self._pod(pod)), seconds)
        if reason:
            raise Failed(f"{pod} on {self.node} is not ready after {seconds:g} s: {reason}\n{last_log_lines(pod)}")


def rollback_manifests(before: Mapping[str, str], after: Mapping[str, str]) -> dict[str, str]:
    """Return the manifests to roll back, by pod. An upgraded etcd is excluded: the old one may not read its data."""
    return {
        pod: text
        for pod, text in before.items()
        if text and text != after[pod] and (pod != "etcd" or image(text) == image(after[pod]))
    }


def _hash(pod: Object | None) -> str:
    """Return the kubelet's hash of the manifest that a pod was created from."""
    return str((pod or {}).get("metadata", {}).get("annotations", {}).get("kubernetes.io/config.hash", ""))


def pod_problem(pod: Object | None) -> str:
    """Return why a static pod is not ready; empty if it is."""
    return "the kubelet has not started it" if pod is None else not_ready_reason(pod)


def _started_at(pod: Object | None) -> float:
    """Return the start time of a pod's newest container, in whole seconds of Unix time."""
    containers = (pod or {}).get("status", {}).get("containerStatuses", ())
    running = [entry.get("state", {}).get("running", {}) for entry in containers]
    return max((parse_timestamp(entry["startedAt"]) for entry in running if "startedAt" in entry), default=0)


def not_restarted_since(pod: Object | None, than: float) -> str:
    """Return a reason if the pod has not restarted since the Unix time `than`; empty if it has."""
    return "" if _started_at(pod) + 1 >= than else "the kubelet has not restarted it"


def last_log_lines(pod: str) -> str:
    """Return the last log lines of a pod's newest container."""
    logs = sorted(Path("/var/log/containers").glob(f"{pod}-*.log"), key=lambda path: path.stat().st_mtime)
    return run(["tail", "-n", "5", str(logs[-1])], check=False).out if logs else ""
