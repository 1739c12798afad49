# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An apt repository for the lab with vendor-only packages, which must be added to the mirror manually.

``python -m tests.lab.vendor kong`` prints the reason and exits with status 1 if a lab cannot run Kong.
"""

from __future__ import annotations

import shutil
import sys
import tempfile
from pathlib import Path

from tests.lab import elasticsearch, machine
from tests.lab.site import MIRROR

PACKAGES = MIRROR / "vendor"
#: Services whose packages come from this repository.
SERVICES = ("kong", "loki")
#: What is needed instead of a package: the add-ons' charts and images, and the Gateway API's CRDs.
_FILES = {
    "charts": [
        *(f"charts/{name}-*.tgz" for name in ("traefik", "local-path-provisioner", "kube-state-metrics")),
        "../manifests/*.yaml",
    ],
    "images": [
        *(f"charts/{name}-*.tgz" for name in ("local-path-provisioner", "cert-manager", "external-secrets", "velero")),
        *(f"images/cert-manager-{name}.tar" for name in ("cainjector", "controller", "startupapicheck", "webhook")),
        *(f"images/{name}.tar" for name in ("external-secrets", "velero", "velero-plugin-for-aws")),
    ],
}


def unavailable_reason(service: str) -> str:
    """Return why a lab cannot run a service, or an empty string if it can."""
    missing = [name for name in _FILES.get(service, [f"{service}_*.deb"]) if not any(PACKAGES.glob(name))]
    return f"not available from any registry, and there is no {' or '.join(missing)} in {PACKAGES}" if missing else ""


def ensure(service: str) -> Path:
    """Return the repository's directory, signing it again if its packages have changed. Raises LabError."""
    if reason := unavailable_reason(service):
        raise machine.LabError(f"{service}: {reason}")
    packages = sorted(PACKAGES.glob("*.deb"))
    mark = "".join(f"{path.name} {path.stat().st_size} {path.stat().st_mtime_ns}\n" for path in packages)
    with machine.locked(machine.STATE / "vendor", "the vendor package repository"):
        if (PACKAGES / "mark").is_file() and (PACKAGES / "mark").read_text() == mark:
            return PACKAGES
        machine.require({name: elasticsearch.BUILD_TOOLS[name] for name in ("gpg", "dpkg-scanpackages")})
        shutil.rmtree(PACKAGES / "dists", ignore_errors=True)
        with tempfile.TemporaryDirectory() as work:
            elasticsearch.publish(Path(work), PACKAGES)
        (PACKAGES / "mark").write_text(mark)
    return PACKAGES


if __name__ == "__main__":
    sys.exit(unavailable_reason(sys.argv[1]) or 0)
