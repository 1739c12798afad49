# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ollama for the lab: conda-forge's build in the layout of the vendor's archive, and a small model in the mirror."""

from __future__ import annotations

import os
import socket
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.lab import downloads, machine
from tests.lab.site import MIRROR
from tests.waiting import eventually

STORE = MIRROR / "models"
#: By Hugging Face, under the Apache License 2.0.
WEIGHTS = "HuggingFaceTB/SmolLM2-135M-Instruct"
MODEL = "smollm2:lab"
TEMPLATE = """{{ range .Messages }}<|im_start|>{{ .Role }}
{{ .Content }}<|im_end|>
{{ end }}<|im_start|>assistant
"""


def _program(version: str) -> Path:
    return machine.conda(f"ollama-{version}", f"ollama={version}=cpu*") / "ollama"


@contextmanager
def _server(program: Path, home: str) -> Iterator[list[str]]:
    """Run a server on the mirror's models, and yield the command of its client."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    command = ["env", f"HOME={home}", f"OLLAMA_MODELS={STORE}", f"OLLAMA_HOST=127.0.0.1:{port}", str(program)]
    environment = {**os.environ, "OLLAMA_NO_CLOUD": "1"}
    with subprocess.Popen(
        [*command, "serve"], env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
    ) as server:
        try:
            eventually(
                lambda: not subprocess.run([*command, "list"], capture_output=True, check=False).returncode,
                60,
                "Ollama runs",
            )
            yield command
        finally:
            server.terminate()


def ensure() -> None:
    """Put the archive and the model into the mirror, if it lacks them. Raises LabError."""

    def fetch(version: str, file: Path) -> None:
        machine.require({"zstd": "zstd"})
        machine.run(["tar", "--zstd", "-cf", str(file), "-C", str(_program(version).parents[1]), "bin", "lib"])

    version = downloads.provide("ollama", fetch).parent.name.split("-")[1]
    if (STORE / "manifests/registry.ollama.ai/library" / MODEL.replace(":", "/")).exists():
        return
    if timeout := os.environ.get("HF_HUB_ETAG_TIMEOUT"):
        # Machines behind a caching proxy set this to years, which overflows in the client's epoll call.
        os.environ["HF_HUB_ETAG_TIMEOUT"] = str(min(int(timeout), 86400))
    from huggingface_hub import snapshot_download  # noqa: PLC0415 - slow, and every lab imports this file

    machine.log_progress(f"importing {WEIGHTS} (once per machine)")
    with tempfile.TemporaryDirectory() as work, _server(_program(version), work) as ollama:
        files = ["config.json", "model.safetensors", "tokenizer*.json", "special_tokens_map.json"]
        snapshot_download(WEIGHTS, local_dir=f"{work}/weights", allow_patterns=files)
        recipe = f'FROM ./weights\nTEMPLATE """{TEMPLATE}"""\nPARAMETER num_ctx 512\nPARAMETER num_thread 1\n'
        Path(work, "Modelfile").write_text(recipe, encoding="utf-8")
        machine.run([*ollama, "create", MODEL, "--file", f"{work}/Modelfile"])
