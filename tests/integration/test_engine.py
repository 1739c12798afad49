# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starting the container engine. The test has a daemon of its own, so running labs are not affected."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from pathlib import Path

import docker
import pytest

from tests.lab import engine, machine

EMPTY_ARCHIVE = bytes(10240)


@pytest.fixture
def client(monkeypatch: pytest.MonkeyPatch) -> Iterator[docker.DockerClient]:
    # Not in `tmp_path`, which is too long for the daemon's sockets.
    with tempfile.TemporaryDirectory() as home:
        start, socket = machine.start, f"unix://{home}/socket"
        options = [f"--host={socket}", f"--data-root={home}/data", f"--exec-root={home}/run", f"--pidfile={home}/pid"]
        options += ["--bridge=none", "--iptables=false", "--storage-driver=vfs", "--containerd-namespace=test-engine"]
        monkeypatch.setenv("DOCKER_HOST", socket)
        monkeypatch.setattr(machine, "STATE", Path(home, "state"))
        monkeypatch.setattr(machine, "start", lambda name, argv: start(name, ["unshare", "-mn", *argv, *options]))
        try:
            yield engine.ensure()
        finally:
            machine.stop(engine.NAME)


def test_labs_stay_down_when_the_engine_is_started(
    client: docker.DockerClient, capsys: pytest.CaptureFixture[str]
) -> None:
    client.api.import_image_from_data(EMPTY_ARCHIVE, repository="empty")
    for name, labels in (("host", {"holdfast.lab": "killed"}), ("unrelated", {})):
        client.containers.run(
            "empty",
            ["/usr/bin/sleep", "infinity"],
            name=name,
            labels=labels,
            volumes=[f"{path}:{path}:ro" for path in ("/usr", "/lib", "/lib64") if Path(path).exists()],
            network_mode="none",
            restart_policy={"Name": "unless-stopped"},
            stop_signal="SIGKILL",
            detach=True,
        )

    def states() -> dict[str | None, str]:
        return {container.name: container.status for container in engine.ensure().containers.list(all=True)}

    assert states() == {"host": "running", "unrelated": "running"}, "a running engine is left alone"
    machine.stop(engine.NAME)
    assert states() == {"host": "exited", "unrelated": "running"}
    assert "lab 'killed' stays down" in capsys.readouterr().err
