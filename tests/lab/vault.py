# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Vault for the lab: the last open-source series, built from the Go module proxy and packaged for apt."""

from __future__ import annotations

import json
import os
import shutil
import tempfile
from pathlib import Path

from tests.lab import elasticsearch, machine
from tests.lab.site import MIRROR

VERSION = "1.14.1"
#: Vault's SDK is a directory in its repository. This is the closest release, from the main branch.
SDK = "github.com/hashicorp/vault/sdk@v0.9.2"
#: An assertion for plugin authors that the SDK in this Vault release does not have, and that its own paths violate.
ASSERTION = "if p.ExistenceCheck == nil {"
#: With the defaults of a newer Go, a database driver rejects its own CA list and stops the server.
MODULE = f"""module holdfast.test/vault
go 1.24
godebug default=go1.21
require github.com/hashicorp/vault v{VERSION}
replace github.com/hashicorp/vault/sdk => ./sdk
"""
REPOSITORY = MIRROR / "vault"
BINARY = REPOSITORY / "vault"
_CONTROL = "Package: vault\nVersion: {}\nArchitecture: {}\nMaintainer: Holdfast lab\nDescription: Vault for the lab\n"


def ensure() -> Path:
    """Return the binary, building it and its repository once per machine. Raises LabError."""
    with machine.locked(machine.STATE / "vault", "the package of Vault"):
        if (REPOSITORY / "mark").is_file() and (REPOSITORY / "mark").read_text() == MODULE:
            return BINARY
        if not shutil.which("go"):
            raise machine.LabError("the lab builds Vault, which needs Go")
        machine.require({name: elasticsearch.BUILD_TOOLS[name] for name in ("gpg", "dpkg-scanpackages")})
        machine.log_progress(f"building Vault {VERSION} for the lab (a quarter of an hour, once per machine)")
        MIRROR.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=MIRROR, prefix=".vault-") as directory:
            work = Path(directory)
            (repository := work / "repository").mkdir()
            _build(work, repository / BINARY.name)
            _package(work, repository)
            elasticsearch.publish(work, repository)
            (repository / "mark").write_text(MODULE)
            shutil.rmtree(REPOSITORY, ignore_errors=True)
            repository.rename(REPOSITORY)
    return BINARY


def _build(work: Path, binary: Path) -> None:
    downloaded = json.loads(machine.run(["go", "-C", str(work), "mod", "download", "-json", SDK]))["Dir"]
    machine.run(["cp", "-r", "--no-preserve=mode", downloaded, str(work / "sdk")])
    backend = work / "sdk/framework/backend.go"
    backend.write_text(backend.read_text().replace(ASSERTION, "if false {"))
    (work / "go.mod").write_text(MODULE)
    options = ["-mod=mod", "-trimpath", "-gcflags=all=-dwarf=false", "-ldflags=-s -w", f"-o={binary}"]
    machine.run(
        ["env", "CGO_ENABLED=0", "go", "build", f"-C={work}", *options, "github.com/hashicorp/vault"], what="go"
    )


def _package(work: Path, repository: Path) -> None:
    root, architecture = work / "root", machine.run(["dpkg", "--print-architecture"]).strip()
    for directory in ("DEBIAN", "usr/bin"):
        (root / directory).mkdir(parents=True)
    os.link(repository / BINARY.name, root / "usr/bin/vault")
    (root / "DEBIAN/control").write_text(_CONTROL.format(VERSION, architecture))
    machine.run(["dpkg-deb", "--root-owner-group", "-Zgzip", "-z1", "--build", str(root), str(repository)])
