# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Helm, and the images that inventories/kubernetes_apps puts into its registry. The lab can pull none."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

from ansible_collections.holdfast.platform.tools.source_builds import debian_tree, image
from tests.lab import downloads, machine
from tests.lab.site import MIRROR

IMAGES = MIRROR / "lab-images"
TRAEFIK = "3.7.1"
#: One base for all images: the example application is in Python, and the provisioner's helper is a shell script.
PACKAGES = ("coreutils", "dash", "python3-pika", "python3-psycopg2", "python3-redis")


def helm() -> Path:
    """Return the lock file's Helm, from conda-forge."""

    def fetch(version: str, file: Path) -> None:
        shutil.copy(machine.conda(f"helm-{version}", f"kubernetes-helm={version}") / "helm", file)

    return downloads.provide("helm", fetch)


def _traefik(work: Path) -> dict[str, Path]:
    machine.require({"strip": "binutils"})
    machine.run(
        [
            "strip",
            "-o",
            str(work / "traefik"),
            str(machine.conda(f"traefik-{TRAEFIK}", f"traefik={TRAEFIK}") / "traefik"),
        ]
    )
    return {"traefik": work / "traefik"}


def _built(program: str, package: str, work: Path) -> dict[str, Path]:
    options = ["-trimpath", "-gcflags=all=-dwarf=false", "-ldflags=-s -w"]
    machine.run(["env", "CGO_ENABLED=0", f"GOBIN={work}", "go", "install", *options, package])
    return {program: work / program}


#: The binaries of each image, by `name:tag`.
_RECIPES: dict[str, Callable[[Path], dict[str, Path]]] = {
    "python:1": lambda _work: {},
    f"traefik:v{TRAEFIK}": _traefik,
    **{
        f"{program}:{package.partition('@')[2]}": partial(_built, program, package)
        for program, package in {
            "local-path-provisioner": "github.com/rancher/local-path-provisioner@v0.0.37",
            "kube-state-metrics": "k8s.io/kube-state-metrics/v2@v2.20.0",
        }.items()
    },
}


def ensure() -> None:
    """Provide Helm and write the missing image archives, once per machine."""
    helm()
    IMAGES.mkdir(parents=True, exist_ok=True)
    base = IMAGES / "base.tar"
    for reference, recipe in _RECIPES.items():
        archive = IMAGES / f"{reference.replace(':', '-')}.tar"
        if archive.exists():
            continue
        machine.log_progress(f"assembling the image {reference} (once per machine)")
        with tempfile.TemporaryDirectory(dir=IMAGES) as directory:
            work = Path(directory)
            if not base.exists():
                debian_tree.make(PACKAGES, downloads.ARCHITECTURE, work, work / base.name)
                (work / base.name).rename(base)
            binaries = recipe(work)
            image.write(
                work / "image", image.Content(reference, downloads.ARCHITECTURE, list(binaries), binaries, {}, base)
            )
            (work / "image").rename(archive)


if __name__ == "__main__":
    ensure()
