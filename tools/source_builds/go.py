# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reproducible builds of an artifact's binaries from the Go module proxy.

Each artifact is built in a temporary module that requires the upstream module, because `replace` directives apply only
in the main module (https://go.dev/ref/mod#go-mod-file-replace). Downloads are verified against the checksum database.
The toolchain is pinned too: Go 1.21 or newer downloads it through the module proxy (https://go.dev/doc/toolchain).
"""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts.lock import Artifact, Build, local_sources

MIN_VERSION = (1, 21)
BUILD_TIMEOUT = 4 * 3600.0
"""Build timeout in seconds. The longest build takes five minutes on two idle cores."""
COLLECTOR_BUILDER = "go.opentelemetry.io/collector/cmd/builder"
"""As a binary's package, this means the OpenTelemetry Collector whose components are the recipe's other modules."""
_PARALLEL = re.compile(r"-p=\d+")


def module(build: Build, artifact: Artifact) -> str:
    """Return the go.mod of the temporary module."""
    lines = ["module example.invalid/holdfast", "", f"go {artifact.go}", ""]
    lines += [f"require {name} {artifact.expand(version)}" for name, version in build.modules.items()]
    for name, text in build.replace.items():
        other, _, version = artifact.expand(text).rpartition("@")
        lines.append(f"replace {name} => {other or name} {version}")
    lines += [f"exclude {name} {artifact.expand(version)}" for name, version in build.exclude.items()]
    return "\n".join(lines) + "\n"


def collector_manifest(build: Build, artifact: Artifact, program: str) -> str:
    """Return the manifest for the Collector's builder. A component's kind is part of its module path."""
    components = {
        f"{kind}s": [
            {"gomod": f"{name} {artifact.expand(version)}"}
            for name, version in build.modules.items()
            if f"/{kind}/" in name
        ]
        for kind in ("receiver", "processor", "exporter", "connector", "extension")
    }
    return json.dumps({"dist": {"name": program, "version": artifact.version, "output_path": program}, **components})


def environment(go: str, architecture: str, given: Mapping[str, str]) -> dict[str, str]:
    """Return the build's environment variables. Of the user's GOFLAGS, only the parallelism (-p) is kept."""
    return {
        "CGO_ENABLED": "0",
        "GOOS": "linux",
        "GOARCH": architecture,
        "GOAMD64": "v1",
        "GOARM64": "v8.0",
        "GOEXPERIMENT": "",
        "GOWORK": "off",
        "GOTOOLCHAIN": f"go{go}",
        "GOFLAGS": " ".join(_PARALLEL.findall(given.get("GOFLAGS", ""))),
        # Verify all modules against the checksum database, even those that this machine marks as private.
        "GOPRIVATE": "",
        "GONOSUMDB": "",
        "GONOSUMCHECK": "",
        "GOINSECURE": "",
    }


def command(build: Build, artifact: Artifact, packages: Sequence[str], output: str) -> list[str]:
    """Return a `go build` command that dies with its parent. output: a file, or a directory with a trailing slash."""
    stamps = [f"-X={name}={artifact.expand(text)}" for name, text in build.stamps.items()]
    return [
        *[
            "setpriv",
            "--pdeathsig",
            "TERM",
            "nice",
            "-n",
            "10",
            "go",
            "build",
            "-mod=mod",
            "-trimpath",
            "-buildvcs=false",
        ],
        # The linker discards debug information. Not generating it is faster, but changes a pinned binary's checksum.
        *([] if build.sha256 else ["-gcflags=all=-dwarf=false"]),
        *([f"-tags={','.join(build.tags)}"] if build.tags else []),
        f"-ldflags={' '.join(['-s', '-w', '-buildid=', *stamps])}",
        f"-o={output}",
        *packages,
    ]


def remove_imports(source: str, imports: Sequence[str], name: str) -> str:
    """Remove imports from Go source code. Raises Failed if one of them is not found."""
    for path in imports:
        source, count = re.subn(rf'(?m)^\s*(_ )?"{re.escape(path)}"\n', "", source)
        if not count:
            raise Failed(f"{name}: does not import {path}, which is listed in `omit`; fix the lock file")
    return source


def apply_edits(source: str, changes: Mapping[str, str], name: str) -> str:
    """Replace all occurrences of strings in source code. Raises Failed if one of them is not found."""
    for old, new in changes.items():
        if old not in source:
            raise Failed(f"{name}: does not contain `{old}`, which is listed in `edit`; fix the lock file")
        source = source.replace(old, new)
    return source


def check_toolchain(go: str) -> str:
    """Check that the pinned Go toolchain is usable, and return its version as `go` reports it, such as go1.26.8.

    :raises Failed: the toolchain is unavailable (with installation advice), or the checksum database is disabled.
    """
    binary = shutil.which("go")
    if binary is None:
        raise Failed(
            f"no `go` in PATH, but building artifacts requires it: install Go {go} from go.dev/dl, or Go "
            f"{_dotted(MIN_VERSION)} or newer (Debian 13: apt-get install golang-go), which downloads {go} "
            "automatically through the Go module proxy"
        )
    local = run([binary, "env", "GOVERSION"], env={"GOTOOLCHAIN": "local"}).out.strip()
    numbers = tuple(int(number) for number in re.findall(r"\d+", local)[:2])
    if numbers < MIN_VERSION:
        raise Failed(
            f"{binary} is {local}, too old to build artifacts: install the required Go {go} from go.dev/dl, or Go "
            f"{_dotted(MIN_VERSION)} or newer, which downloads {go} automatically through the Go module proxy"
        )
    try:
        values = run([binary, "env", "GOVERSION", "GOSUMDB"], env={"GOTOOLCHAIN": f"go{go}"}, proxies=True).out.split()
    except Failed as error:
        raise Failed(
            f"building artifacts requires Go {go}, but {binary} is {local} and could not download it through the Go "
            f"module proxy: install {go} from go.dev/dl; {error}"
        ) from None
    if values[1:] in ([], ["off"]):
        raise Failed("GOSUMDB is off: modules would not be verified; unset it (go env -u GOSUMDB)")
    return values[0]


def _dotted(version: Sequence[int]) -> str:
    return ".".join(str(number) for number in version)


def build(artifact: Artifact, architecture: str, work: Path, output: Path) -> None:
    """Build all binaries of an artifact into a directory, with a `go.mod` and `go.sum` that record their dependencies.

    work is an empty directory. It is not cleaned up afterwards.
    :raises Failed: with Go's error output.
    """
    recipe = artifact.recipe()
    environ = environment(artifact.go, architecture, os.environ)
    local = {name: path for name, path in recipe.binaries.items() if path.startswith("./") or path == COLLECTOR_BUILDER}
    for program, package in local.items():
        source = work / program
        if package == COLLECTOR_BUILDER:
            _generate_collector(artifact, program, work, environ)
        else:
            shutil.copytree(local_sources(package), source)
        _run(command(recipe, artifact, ["."], str(output / program)), source, environ)
        _copy_module_files(source, output)
    packages = {program: package for program, package in recipe.binaries.items() if program not in local}
    if not packages:
        return
    (work / "go.mod").write_text(module(recipe, artifact), encoding="utf-8")
    _patch_modules(recipe, work, environ)
    # Go names a binary after its package path, so two packages with the same name would overwrite each other.
    for program, package in _renamed(packages).items():
        _run(command(recipe, artifact, [package], str(output / program)), work, environ)
    rest = [package for program, package in packages.items() if program not in _renamed(packages)]
    if rest:
        _run(command(recipe, artifact, rest, f"{output}/"), work, environ)
    _copy_module_files(work, output)


def _generate_collector(artifact: Artifact, program: str, work: Path, environ: Mapping[str, str]) -> None:
    """Let the Collector's builder write a main module to work/program. It is then compiled like any other."""
    recipe = artifact.recipe()
    (work / "manifest.json").write_text(collector_manifest(recipe, artifact, program), encoding="utf-8")
    builder = f"{COLLECTOR_BUILDER}@{artifact.expand(recipe.modules[COLLECTOR_BUILDER])}"
    options = ["--config=manifest.json", "--skip-get-modules", "--skip-compilation"]
    _run(["go", "run", "-trimpath", builder, *options], work, {**environ, "GOOS": "", "GOARCH": ""})


def _copy_module_files(module: Path, output: Path) -> None:
    """Copy go.mod and go.sum next to the binaries. A module without dependencies has no go.sum."""
    for name in ("go.mod", "go.sum"):
        if (module / name).exists():
            shutil.copyfile(module / name, output / name)


def _renamed(packages: Mapping[str, str]) -> dict[str, str]:
    """Return the binaries whose name differs from Go's default: the last path element that is not a major version."""
    return {
        program: package
        for program, package in packages.items()
        if re.sub(r"/v\d+$", "", package).rpartition("/")[2] != program
    }


def _patch_modules(recipe: Build, work: Path, environ: Mapping[str, str]) -> None:
    """Replace dependencies with local copies that are patched according to `omit` and `edit`.

    Go's module cache is verified on download, and `go build -overlay` cannot replace files in it.
    """
    patched: dict[str, Path] = {}
    for name in dict.fromkeys([*recipe.omit, *recipe.edit]):
        owner = max((module for module in recipe.modules if name.startswith(f"{module}/")), key=len, default=None)
        if owner is None:
            raise Failed(f"{name}: does not belong to any module of the lock file entry")
        if owner not in patched:
            _run(["go", "mod", "download", owner], work, environ)
            origin = _run(["go", "list", "-mod=mod", "-m", "-f={{.Dir}}", owner], work, environ).strip()
            patched[owner] = work / f"changed-{len(patched)}"
            shutil.copytree(origin, patched[owner], copy_function=shutil.copyfile)
            for directory in (patched[owner], *(path for path in patched[owner].rglob("*") if path.is_dir())):
                directory.chmod(0o755)  # the module cache is read-only
        source = patched[owner] / name.removeprefix(f"{owner}/")
        if not source.is_file():
            raise Failed(f"{name}: no such file in this version of {owner}; fix the lock file")
        text = remove_imports(source.read_text(encoding="utf-8"), recipe.omit.get(name, ()), name)
        source.write_text(apply_edits(text, recipe.edit.get(name, {}), name), encoding="utf-8")
    with (work / "go.mod").open("a", encoding="utf-8") as file:
        file.writelines(f"replace {owner} => ./{copy.name}\n" for owner, copy in patched.items())


def _run(argv: Sequence[str], directory: Path, environ: Mapping[str, str]) -> str:
    """Run Go in a directory and return its stdout. Raises Failed with its error output."""
    with subprocess.Popen(  # noqa: S603 -- argv lists only, no shell
        argv,
        cwd=directory,
        env={**os.environ, **environ},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        encoding="utf-8",
        errors="replace",
    ) as process:
        try:
            out, err = process.communicate(timeout=BUILD_TIMEOUT)
        except BaseException:
            process.terminate()
            raise
    if process.returncode:
        errors = "\n".join(line for line in err.strip().splitlines() if not line.startswith("go: downloading"))
        raise Failed(f"{' '.join(argv[argv.index('go') :][:2])}: exit status {process.returncode}: {errors[-2000:]}")
    return out
