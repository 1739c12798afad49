# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of an artifact before its release, on the controller. A gate that cannot run fails."""

from __future__ import annotations

import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ...module_utils._application import archive
from ...module_utils._host.run import Failed, run
from . import artifacts

SEVERITIES = ("LOW", "MEDIUM", "HIGH", "CRITICAL")


def _gate(name: str, argv: Sequence[str]) -> None:
    try:
        result = run(argv, timeout=1800, check=False, proxies=True)
    except Failed as error:
        raise Failed(f"the gate {name} cannot run on the controller: {error}") from error
    if result.status:
        output = "\n".join(filter(None, (result.out.strip()[-3000:], result.err.strip()[-1000:])))
        raise Failed(f"the gate {name} failed:\n{output}")


def check(release: Mapping[str, str], file: Path, gates: Mapping[str, Any], directory: Path) -> list[str]:
    """Run the configured gates, and return their names. Relative keys start at `directory`. Raises Failed."""
    key, severity, passed = gates.get("cosign_key"), str(gates.get("trivy") or "").upper(), ["checksum"]
    if severity and severity not in SEVERITIES:
        raise Failed(f"application_trivy ({gates['trivy']}): must be one of {', '.join(SEVERITIES)}")
    with tempfile.TemporaryDirectory(prefix="holdfast-") as work:
        bundle, contents = Path(work, "bundle"), Path(work, "contents")
        if key:
            try:
                bundle.write_bytes(artifacts.read_small(f"{release['source']}.sigstore.json"))
            except Failed as error:
                raise Failed(f"the gate cosign cannot read the signature: {error}") from error
            # The site's key is the root of trust, so private artifacts need no entry in the public log.
            options = [f"--key={key if '://' in key else directory / key}", "--insecure-ignore-tlog=true"]
            _gate("cosign", ["cosign", "verify-blob", *options, f"--bundle={bundle}", str(file)])
            passed.append("cosign")
        if severity or gates.get("checkov"):
            archive.unpack(file, artifacts.file_name(release["source"]), contents)
        if severity:
            levels = ",".join(SEVERITIES[SEVERITIES.index(severity) :])
            _gate("Trivy", ["trivy", "rootfs", "--quiet", "--exit-code=1", f"--severity={levels}", str(contents)])
            passed.append("Trivy")
        if gates.get("checkov"):
            # Checkov knows severities only with an account at its vendor, so every failed check counts.
            _gate("Checkov", ["checkov", "--quiet", "--compact", "--skip-download", f"--directory={contents}"])
            passed.append("Checkov")
    return passed
