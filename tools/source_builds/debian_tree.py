# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An image's root filesystem, built from Debian packages and their dependencies without root or installation.

The packages come from the controller's apt mirrors, and apt verifies them against the signed indexes. Maintainer
scripts do not run, so an image must declare the symlinks that they would create (alternatives).
"""

from __future__ import annotations

import io
import re
import subprocess
import tarfile
from collections.abc import Sequence
from pathlib import Path
from urllib.parse import unquote

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts.archives import create_tar

SUITE = "bookworm"
"""The base of upstream's kube-proxy image, and the oldest release on hosts. Its nft crashes on sets that a newer one
created in the same network namespace (https://github.com/kubernetes/kubernetes/issues/136786)."""
KEYS = "/usr/share/keyrings/debian-archive-keyring.gpg"
MERGED = ("bin", "lib", "lib32", "lib64", "libx32", "sbin")
"""Directories that are symlinks into /usr (https://wiki.debian.org/UsrMerge). Packages may still use these paths."""
EXCLUDED = re.compile(r"usr/share/(bash-completion|bug|doc|doc-base|info|lintian|locale|man)/")
_URI = re.compile(r"^'[^']+' (?P<file>\S+\.deb) \d+ ", re.MULTILINE)


def sources(uris: Sequence[str]) -> str:
    """Return a sources.list with the Debian mirrors that the local apt uses. Raises Failed."""
    mirrors = {
        name: next((uri for uri in uris if uri.rstrip("/").endswith(name)), None)
        for name in ("/debian", "/debian-security")
    }
    main, security = mirrors.values()
    if main is None:
        raise Failed(
            "images with Debian packages require a Debian mirror (a URL that ends in /debian): add one to /etc/apt"
        )
    lines = [f"deb [signed-by={KEYS}] {main} {name} main" for name in (SUITE, f"{SUITE}-updates")]
    lines += [f"deb [signed-by={KEYS}] {security} {SUITE}-security main"] if security else []
    return "".join(f"{line}\n" for line in lines)


def parse_uris(text: str) -> dict[str, str]:
    """Parse the output of `apt-get --print-uris` into {file: name=version}."""
    files = {}
    for file in sorted({match["file"] for match in _URI.finditer(text)}):
        name, version, _ = file.split("_")
        files[file] = f"{name}={unquote(version)}"
    return files


def make(packages: Sequence[str], architecture: str, work: Path, output: Path) -> dict[str, str]:
    """Write an archive of the packages' files, and return the versions by package. work: an empty directory.

    :raises Failed: a package is unavailable.
    """
    native = run(["dpkg", "--print-architecture"]).out.strip()
    if native != architecture:
        raise Failed(
            f"an {architecture} image with Debian packages must be built on an {architecture} machine; this is {native}"
        )
    lists, sources_list = work / "lists", work / "sources.list"
    (lists / "partial").mkdir(parents=True)
    sources_list.write_text(
        sources(run(["apt-get", "indextargets", "--format", "$(REPO_URI)"]).out.split()), encoding="utf-8"
    )
    settings = {
        "Dir::Etc::sourcelist": sources_list,
        "Dir::Etc::sourceparts": "-",
        "Dir::State::lists": lists,
        "Dir::Cache": work,
        # Pretend that nothing is installed, so that apt lists all dependencies.
        "Dir::State::status": "/dev/null",
        "APT::Install-Recommends": "false",
        "APT::Sandbox::User": "root",
    }
    apt = ["apt-get", *(word for name, value in settings.items() for word in ("-o", f"{name}={value}"))]
    run([*apt, "update"], proxies=True)
    text = run([*apt, "--print-uris", "-y", "install", *packages]).out
    files = parse_uris(text)
    run(["env", f"--chdir={work}", *apt, "download", *files.values()], proxies=True)
    merge([work / file for file in files], output)
    return dict(package.split("=", 1) for package in files.values())


def merge(packages: Sequence[Path], output: Path) -> None:
    """Merge the packages' files into one archive with a merged /usr and without documentation."""
    entries: dict[str, tuple[tarfile.TarInfo, bytes]] = {}
    for package in packages:
        with (
            subprocess.Popen(["dpkg-deb", "--fsys-tarfile", str(package)], stdout=subprocess.PIPE) as process,
            tarfile.open(fileobj=process.stdout, mode="r|") as source,
        ):
            for entry in source:
                _add_entry(entries, source, entry)
        if process.returncode:
            raise Failed(f"{package.name}: dpkg-deb cannot read the package")
    for name in MERGED:
        if f"usr/{name}" in entries:
            link = tarfile.TarInfo(name)
            link.type, link.linkname, link.mode = tarfile.SYMTYPE, f"usr/{name}", 0o777
            entries[name] = (link, b"")
    with create_tar(output) as target:
        for path in sorted(entries):
            entry, content = entries[path]
            target.addfile(entry, io.BytesIO(content))


def _add_entry(
    entries: dict[str, tuple[tarfile.TarInfo, bytes]], source: tarfile.TarFile, entry: tarfile.TarInfo
) -> None:
    path = _path(entry.name)
    if entry.issym() and path.removeprefix("usr/") in MERGED:
        return  # a distribution with a merged /usr ships these symlinks itself
    if not path or EXCLUDED.match(f"{path}/") or not (entry.isreg() or entry.isdir() or _is_link(entry)):
        return
    file = source.extractfile(entry) if entry.isreg() else None
    normalized = tarfile.TarInfo(path)
    normalized.type, normalized.mode, normalized.size = entry.type, entry.mode, entry.size if entry.isreg() else 0
    normalized.linkname = _path(entry.linkname) if entry.islnk() else entry.linkname
    entries[path] = (normalized, file.read() if file else b"")


def _is_link(entry: tarfile.TarInfo) -> bool:
    return entry.issym() or entry.islnk()


def _path(name: str) -> str:
    path = name.removeprefix("./").strip("/")
    return f"usr/{path}" if path.partition("/")[0] in MERGED else path.removeprefix(".")
