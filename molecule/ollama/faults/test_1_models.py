# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Models from a registry and from the mirror, and those that are refused."""

from __future__ import annotations

import hashlib
import json
import shutil
from pathlib import Path
from subprocess import CompletedProcess

from molecule.ollama.conftest import MEMBERS, Models
from tests.lab.ollama import MODEL, STORE
from tests.runs import assert_succeeded, assert_unchanged

MANIFESTS = "manifests/registry.ollama.ai/library"
REMOTE = "edge-a1.ollama.internal/library/brief:1"


def variant(system: str) -> tuple[str, str]:
    """Return the manifest of the lab's model with a system prompt, and the checksum of that new blob."""
    manifest, digest = json.loads((STORE / MANIFESTS / "smollm2/lab").read_text()), sha256(system)
    layer = {"mediaType": "application/vnd.ollama.image.system", "digest": f"sha256:{digest}", "size": len(system)}
    return json.dumps({**manifest, "layers": [*manifest["layers"], layer]}), digest


def sha256(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def publish(models: Models, system: str) -> str:
    """Put a version of REMOTE into the lab's registry, and return its ID."""
    (manifest, digest), directory = variant(system), "/srv/registry/v2/library/brief"
    for name, text in {"manifests/1": manifest, f"blobs/sha256:{digest}": system}.items():
        models.lab.run("edge-a1", f"install -D -m 644 /dev/stdin {directory}/{name}", text)
    return sha256(manifest)[:12]


def refused(result: CompletedProcess[str]) -> str:
    assert result.returncode == 2, result.stdout
    return " ".join(result.stdout.split())


def test_a_model_is_pulled_by_name_and_kept_at_one_version(models: Models) -> None:
    first = publish(models, "Be brief.")
    assert REMOTE in assert_succeeded(models.deploy("--check", ollama_models={REMOTE: {}}))
    assert list(models.installed("app-a1")) == [MODEL]
    assert_succeeded(models.deploy("--limit", "app-a1", ollama_models={REMOTE: {}}))
    second = publish(models, "Be very brief.")
    assert_succeeded(models.deploy(ollama_models={REMOTE: {}}))
    assert [models.installed(host)[REMOTE] for host in MEMBERS] == [first, second, second]
    assert f"different versions of {REMOTE}" in " ".join(models.holdfast("verify", "ollama", code=2).split())
    assert_succeeded(models.deploy(ollama_models={REMOTE: {"digest": second}}))
    assert_unchanged(models.deploy(ollama_models={REMOTE: {"digest": second}}))
    assert "Paris" in models.ask(REMOTE)
    assert_succeeded(models.deploy(ollama_models={REMOTE: {"state": "absent"}}))
    assert [list(models.installed(host)) for host in MEMBERS] == [[MODEL]] * 3


def test_a_model_that_the_registry_lacks_is_named(models: Models) -> None:
    output = refused(models.deploy("--limit", "app-a1", ollama_models={f"{REMOTE}0": {}}))
    assert f"file does not exist; ollama_models.{REMOTE}0: is not installed" in output


def test_a_corrupt_blob_in_the_mirror_is_not_installed(models: Models, tmp_path: Path) -> None:
    mirror, (manifest, digest) = tmp_path / "mirror", variant("Be kind.")
    shutil.copytree(STORE, mirror / "models", copy_function=lambda source, target: Path(target).symlink_to(source))
    (mirror / "models" / MANIFESTS / "smollm2/kind").write_text(manifest)
    variables = {"mirror_directory": str(mirror), "ollama_models": {"smollm2:kind": {"source": "mirror"}}}
    (mirror / f"models/blobs/sha256-{digest}").write_text("Be rude.")
    assert "failed to validate" in refused(models.deploy("--limit", "app-a1", **variables))
    assert list(models.installed("app-a1")) == [MODEL]


def test_a_host_that_has_lost_its_models_downloads_them_from_the_mirrors_web_server(models: Models) -> None:
    models.lab.run("app-c1", "systemctl stop holdfast-ollama-proxy ollama; rm -r /var/lib/ollama/models", timeout=120)
    assert_succeeded(models.deploy(ollama_mirror_url="{{ lab_packages_proxy }}/mirror"))
    models.holdfast("verify", "ollama")
    assert all("Paris" in models.ask() for _ in MEMBERS)
