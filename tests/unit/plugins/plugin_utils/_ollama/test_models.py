# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The models that a host needs, and the declarations that are refused."""

from __future__ import annotations

import hashlib
import json
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._ollama import models
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError, InvalidValueError

BLOB, DIGEST = "a" * 64, "b" * 64


def actions(declared: dict, installed: dict[str, str], store: Path) -> dict[str, str]:
    listed = [{"name": name, "digest": digest} for name, digest in installed.items()]
    return {one["name"]: one["action"] for one in models.due({"ollama_models": declared}, listed, store)}


def mirror(store: Path, blob: str = BLOB) -> str:
    file = store / "manifests/registry.ollama.ai/library/own/latest"
    file.parent.mkdir(parents=True)
    file.write_text(json.dumps({"config": {"digest": f"sha256:{blob}"}, "layers": []}))
    (store / "blobs").mkdir()
    (store / f"blobs/sha256-{BLOB}").touch()
    return hashlib.sha256(file.read_bytes()).hexdigest()


@pytest.mark.parametrize("name", ["phi", "Phi:latest", "library/phi", "registry.ollama.ai/library/phi:latest"])
def test_a_name_matches_with_or_without_its_default_parts(name: str, tmp_path: Path) -> None:
    assert actions({name: {}}, {"phi:latest": DIGEST}, tmp_path) == {}
    assert actions({name: {}}, {"phi:3b": DIGEST, "acme/phi:latest": DIGEST}, tmp_path) == {name: "pull"}


def test_only_another_digest_or_absent_changes_an_installed_model(tmp_path: Path) -> None:
    declared = {
        "a": {"digest": "b" * 12},
        "b": {"digest": "c" * 12},
        "c": {"state": "absent"},
        "d": {"state": "absent"},
    }
    installed = dict.fromkeys(("a:latest", "b:latest", "c:latest", "undeclared:latest"), DIGEST)
    assert actions(declared, installed, tmp_path) == {"b": "pull", "c": "delete"}


def test_a_host_follows_the_mirror(tmp_path: Path) -> None:
    declared, digest = {"own": {"source": "mirror"}}, mirror(tmp_path)
    assert actions(declared, {"own:latest": digest}, tmp_path) == {}
    assert actions(declared, {"own:latest": DIGEST}, tmp_path) == {"own": "copy"}


@pytest.mark.parametrize(
    ("declared", "blob", "reason"),
    [
        ({"other": {"source": "mirror"}}, BLOB, "cannot read the manifest"),
        ({"own": {"source": "mirror"}}, DIGEST, "lacks the blob"),
        ({"own": {"source": "mirror"}}, f"{BLOB}/.", "lacks the blob"),
        ({"own": {"source": "mirror", "digest": "c" * 12}}, BLOB, "the mirror has"),
        ({"own": {}, "own:latest": {}}, BLOB, "is the same model as own"),
        ({"../own": {}}, BLOB, "a name of the form"),
        ({"own": {"sorce": "mirror"}}, BLOB, "ollama_models.own.sorce"),
    ],
)
def test_a_wrong_model_is_refused(declared: dict, blob: str, reason: str, tmp_path: Path) -> None:
    mirror(tmp_path, blob)
    with pytest.raises((InvalidError, InvalidValueError), match=reason):
        actions(declared, {}, tmp_path)
