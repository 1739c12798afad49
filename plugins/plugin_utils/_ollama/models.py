# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the declared models with those of a host. The mirror's are in a directory that Ollama itself has filled."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from .._site.problems import InvalidError, InvalidValueError, schema_problems


def manifest_path(name: str) -> str:
    """Return the path of a model's manifest in a store, which has its name with all default parts."""
    *owner, last = name.split("/")
    model, _, tag = last.partition(":")
    return "/".join(["manifests", *["registry.ollama.ai", "library"][: 2 - len(owner)], *owner, model, tag or "latest"])


def _mirrored(name: str, pinned: str, store: Path) -> dict[str, Any]:
    key, file = f"ollama_models.{name}", store / manifest_path(name)
    fix = f"pull or create the model with a server that has OLLAMA_MODELS={store}"
    try:
        manifest = json.loads(content := file.read_bytes())
        blobs = [layer["digest"].removeprefix("sha256:") for layer in (manifest["config"], *manifest["layers"])]
    except (OSError, ValueError, LookupError, TypeError, AttributeError) as error:
        raise InvalidValueError(f"{key}.source", "mirror", f"cannot read the manifest {file}: {error}", fix) from None
    for blob in blobs:
        if not re.fullmatch("[0-9a-f]{64}", blob) or not (store / f"blobs/sha256-{blob}").is_file():
            raise InvalidValueError(f"{key}.source", "mirror", f"{store} lacks the blob {blob}", fix)
    digest = hashlib.sha256(content).hexdigest()
    if not digest.startswith(pinned):
        raise InvalidValueError(f"{key}.digest", pinned, f"the mirror has {digest[:12]}", f"use that, or {fix}")
    return {"action": "copy", "digest": digest, "store": str(store), "manifest": manifest_path(name), "blobs": blobs}


def due(declared: Mapping[str, Any], installed: Sequence[Mapping[str, str]] | None, store: Path) -> Iterator[Any]:
    """Yield the models that differ from the `installed` ones, or all. Raises InvalidError and InvalidValueError."""
    if problems := schema_problems(declared, "ollama", "inventory"):
        raise InvalidError(problems)
    digests = {manifest_path(model["name"]).lower(): model["digest"] for model in installed or ()}
    seen: dict[str, str] = {}
    for name, model in declared["ollama_models"].items():
        path, key = manifest_path(name).lower(), f"ollama_models.{name}"
        if (other := seen.setdefault(path, name)) != name:
            raise InvalidValueError(key, None, f"is the same model as {other}", "remove one of them")
        found, step = digests.get(path, ""), {"action": "pull", "digest": model.get("digest", "")}
        if model.get("state") == "absent":
            step, problem = {"action": "delete"}, found and "is installed"
        else:
            step = _mirrored(name, step["digest"], store) if model.get("source") == "mirror" else step
            wrong = "" if found.startswith(step["digest"]) else f"has the digest {found[:12]}"
            problem = wrong if found else "is not installed"
        if problem or installed is None:
            yield {**step, "name": name, "problem": f"{key}: {problem}"}
