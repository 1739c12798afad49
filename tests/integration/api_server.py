# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""conda-forge's Kubernetes API server on loopback, for tests of other services. It needs no build."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.integration.kubernetes.conftest import Cluster
from tests.lab import machine

VERSION = "1.34.3"


@contextmanager
def api_server(directory: Path) -> Iterator[Cluster]:
    """Run an API server and its etcd in a new directory."""
    if not shutil.which("micromamba"):
        pytest.skip("the API server needs micromamba")
    packages = [f"kubernetes-server={VERSION}", f"kubernetes-client={VERSION}", "etcd"]
    directory.mkdir()
    cluster = Cluster(machine.conda(f"kubernetes-{VERSION}", *packages), directory)
    try:
        yield cluster
    finally:
        cluster.stop()
