# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Installing, upgrading, rolling back and refusing artifacts. After a failure the active version stays in use."""

from __future__ import annotations

import hashlib
import os
import struct
import threading
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._artifact import versions as artifact
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import archives

AMD64, ARM64 = 62, 183


class Site:
    """A host's directories and a mirror, both under one directory."""

    def __init__(self, directory: Path) -> None:
        self.mirror, self.links, self.root = directory / "mirror", directory / "bin", directory / "artifacts"
        self.mirror.mkdir()
        self.files: dict[str, str] = {}

    def offer(self, version: str, binaries: tuple[str, ...] = ("one", "two"), machine: int = AMD64) -> dict[str, Any]:
        """Add a version to the mirror and return the controller's description of it."""
        work = self.mirror / version
        work.mkdir(exist_ok=True)
        for name in binaries:
            content = "same" if name == "same" else f"{name} {version}"
            header = b"\x7fELF\x02\x01" + bytes(12) + struct.pack("<H", machine)
            (work / name).write_bytes(header + content.encode())
        archive = self.mirror / f"{version}.tar"
        archives.archive({name: work / name for name in binaries}, archive)
        digest = hashlib.sha256(archive.read_bytes()).hexdigest()
        self.files[digest] = str(archive)
        offer = {"key": "k", "sha256": digest, "size": archive.stat().st_size, "url": ""}
        metadata = {"name": "demo", "version": version, "binaries": list(binaries), "directory": str(self.links)}
        return {**metadata, "offers": {"amd64": [offer], "arm64": []}}

    def host(self, machine: str = "x86_64") -> artifact.Host:
        return artifact.Host(machine, self.files, self.root)

    def apply(self, *wanted: dict[str, Any], keep: int = 2) -> list[artifact.Step]:
        steps = self.host().plan([artifact.ArtifactSpec.from_payload(spec) for spec in wanted])
        self.host().apply(steps, keep)
        return steps

    def used(self) -> dict[str, str]:
        """Return the content of each binary that a user of the host would run."""
        return {path.name: path.read_bytes()[20:].decode() for path in self.links.iterdir()}

    def versions(self) -> list[str]:
        return sorted(path.name for path in (self.root / "demo").iterdir() if path.is_dir() and not path.is_symlink())


@pytest.fixture
def site(tmp_path: Path) -> Site:
    return Site(tmp_path)


def test_version_is_installed_and_second_run_changes_nothing(site: Site) -> None:
    wanted = site.offer("1.0.0")
    (step,) = site.apply(wanted)
    assert (step.changed, step.fetch, artifact.changed_binaries([step])) == (True, True, ["one", "two"])
    assert site.used() == {"one": "one 1.0.0", "two": "two 1.0.0"}
    site.files.clear()  # an installed version is not downloaded again
    (step,) = site.apply(wanted)
    assert not step.changed
    assert [path.name for path in (site.root / "demo").glob(".*")] == []


def test_binaries_are_world_executable_despite_a_strict_umask(site: Site) -> None:
    before = os.umask(0o077)
    try:
        (step,) = site.apply(site.offer("1.0.0"))
    finally:
        os.umask(before)
    paths = [step.target / "one", step.target, step.target.parent, site.root]
    assert [place.stat().st_mode & 0o777 for place in paths] == [0o755] * 4


def test_upgrade_reports_changed_binaries_and_removes_stale_links(site: Site) -> None:
    site.apply(site.offer("1.0.0", ("one", "same", "old")))
    (step,) = site.apply(site.offer("1.1.0", ("one", "same", "new")))
    assert artifact.changed_binaries([step]) == ["new", "one"]
    assert site.used() == {"one": "one 1.1.0", "same": "same", "new": "new 1.1.0"}


def test_rollback_switches_the_symlink_without_the_mirror(site: Site) -> None:
    first, second = site.offer("1.0.0"), site.offer("2.0.0")
    site.apply(first)
    site.apply(second)
    site.files.clear()
    first["offers"]["amd64"][0]["sha256"] = ""  # the controller knows only the key
    (step,) = site.apply(first)
    assert (step.fetch, step.changed) == (False, True)
    assert site.used()["one"] == "one 1.0.0"


@pytest.mark.parametrize(
    ("keep", "left"),
    [(1, ["4.0.0-k"]), (2, ["1.0.0-k", "4.0.0-k"]), (3, ["1.0.0-k", "3.0.0-k", "4.0.0-k"])],
)
def test_most_recently_used_versions_are_kept(site: Site, keep: int, left: list[str]) -> None:
    for number, version in enumerate(["1.0.0", "2.0.0", "3.0.0", "1.0.0"]):
        (step,) = site.apply(site.offer(version), keep=9)
        os.utime(step.target, (number, number))
    site.apply(site.offer("4.0.0"), keep=keep)
    assert site.versions() == left


def test_corrupt_version_is_downloaded_again(site: Site) -> None:
    wanted = site.offer("1.0.0")
    (step,) = site.apply(wanted)
    (step.target / "one").write_bytes(b"")
    (step,) = site.apply(wanted)
    assert step.fetch
    assert site.used()["one"] == "one 1.0.0"


def corrupt(site: Site, wanted: dict[str, Any]) -> str:
    archive = Path(site.files[wanted["offers"]["amd64"][0]["sha256"]])
    content = bytearray(archive.read_bytes())
    content[512 + 30] ^= 1
    archive.write_bytes(content)
    return r"demo 2\.0\.0: .*/2\.0\.0\.tar is corrupt: its checksum is [0-9a-f]{64}, expected [0-9a-f]{64}"


def truncated(site: Site, wanted: dict[str, Any]) -> str:
    archive = Path(site.files[wanted["offers"]["amd64"][0]["sha256"]])
    archive.write_bytes(archive.read_bytes()[:600])
    return r"demo 2\.0\.0: .*/2\.0\.0\.tar: unexpected end of data"


def removed(site: Site, wanted: dict[str, Any]) -> str:
    Path(site.files[wanted["offers"]["amd64"][0]["sha256"]]).unlink()
    return r"demo 2\.0\.0: .*No such file"


def wrong_architecture(site: Site, wanted: dict[str, Any]) -> str:
    wanted["offers"] = site.offer("2.0.0", machine=ARM64)["offers"]
    return r"demo 2\.0\.0: one in .*/2\.0\.0\.tar is built for arm64, expected amd64"


def wrong_binaries(site: Site, wanted: dict[str, Any]) -> str:
    wanted["binaries"] = ["one", "three"]
    return r"demo 2\.0\.0: .* contains one, two, expected one, three"


def not_in_the_mirror(site: Site, wanted: dict[str, Any]) -> str:
    wanted["offers"]["amd64"][0]["sha256"] = ""
    return r"demo 2\.0\.0 for amd64: the mirror has no archive; fill the mirror"


def other_architectures_only(site: Site, wanted: dict[str, Any]) -> str:
    wanted["offers"] = {"amd64": [], "arm64": wanted["offers"]["amd64"]}
    return r"demo 2\.0\.0 for amd64: the mirror has an archive for arm64 only"


@pytest.mark.parametrize(
    "fault",
    [corrupt, truncated, removed, wrong_architecture, wrong_binaries, not_in_the_mirror, other_architectures_only],
)
def test_invalid_artifact_fails_and_changes_nothing(site: Site, fault: Any) -> None:
    site.apply(site.offer("1.0.0"))
    good = {**site.offer("5.0.0"), "name": "another", "directory": str(site.links / "another")}
    wanted = site.offer("2.0.0")
    message = fault(site, wanted)
    with pytest.raises(Failed, match=message):
        site.apply(good, wanted)
    assert site.used() == {"one": "one 1.0.0", "two": "two 1.0.0"}
    assert site.versions() == ["1.0.0-k"]
    assert not (site.links / "another").exists()


def test_unmanaged_file_is_not_overwritten(site: Site) -> None:
    site.links.mkdir()
    (site.links / "one").write_text("unmanaged")
    with pytest.raises(Failed, match=r"bin/one: exists and is not managed by Holdfast, so demo was not installed"):
        site.apply(site.offer("1.0.0"))
    assert (site.links / "one").read_text() == "unmanaged"
    assert not site.root.exists()


def test_unsupported_architecture_is_refused() -> None:
    with pytest.raises(Failed, match="unsupported host architecture riscv64; artifacts exist for aarch64, x86_64"):
        artifact.Host("riscv64", {})


def test_interrupted_install_is_completed_by_the_next_run(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    site.apply(site.offer("1.0.0"))
    left = site.root / "demo" / ".new-killed"
    left.mkdir()
    wanted = site.offer("2.0.0")

    def killed(link: Path, target: Path) -> None:
        raise KeyboardInterrupt

    with monkeypatch.context() as patched:
        patched.setattr(artifact.durable, "symlink", killed)
        with pytest.raises(KeyboardInterrupt):
            site.apply(wanted)
    assert site.used()["one"] == "one 1.0.0"
    assert not left.exists()
    (step,) = site.apply(wanted)
    assert (step.fetch, step.changed) == (False, True)
    assert site.used()["one"] == "one 2.0.0"


@pytest.fixture
def web(site: Site) -> Iterator[str]:
    handler = type("Quiet", (SimpleHTTPRequestHandler,), {"log_message": lambda *_: None})
    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(handler, directory=str(site.mirror)))
    threading.Thread(target=server.serve_forever, args=(0.01,)).start()
    yield f"http://127.0.0.1:{server.server_port}"
    server.shutdown()
    server.server_close()


def test_artifact_is_downloaded_from_an_http_mirror(site: Site, web: str) -> None:
    wanted = site.offer("1.0.0")
    site.files.clear()
    wanted["offers"]["amd64"][0]["url"] = f"{web}/1.0.0.tar"
    site.apply(wanted)
    assert site.used()["one"] == "one 1.0.0"
    wanted = site.offer("2.0.0")
    site.files.clear()
    wanted["offers"]["amd64"][0]["url"] = f"{web}/3.0.0.tar"
    with pytest.raises(Failed, match=r"/3\.0\.0\.tar: File not found"):
        site.apply(wanted)


def test_installed_version_is_held_while_the_hold_file_exists(site: Site, tmp_path: Path) -> None:
    joined = tmp_path / "kubelet.conf"
    hold = {"demo": str(joined)}

    def held(wanted: dict[str, Any]) -> dict[str, str]:
        return site.host().held([artifact.ArtifactSpec.from_payload(wanted)], hold)

    first, second = site.offer("1.0.0"), site.offer("2.0.0")
    joined.touch()
    assert held(first) == {}  # never installed: there is nothing to keep
    site.apply(first)
    assert held(first) == {}
    assert held(second) == {"demo": "1.0.0"}
    second["offers"]["amd64"][0]["key"] = "another"  # a rebuild also counts as a different version
    assert held({**second, "version": "1.0.0"}) == {"demo": "1.0.0"}
    joined.unlink()
    assert held(second) == {}
