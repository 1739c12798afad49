# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where this installation keeps its collection and its Ansible."""

from __future__ import annotations

import sys
from pathlib import Path

PACKAGE = Path(__file__).resolve().parent


def checkout() -> Path | None:
    """Return the checkout that this code runs from, or None when it was installed from a wheel."""
    root = PACKAGE.parent.parent.parent
    return root if PACKAGE.parent == root / "cli/src" and (root / "galaxy.yml").is_file() else None


def collections_path() -> Path:
    """Return the directory that holds ansible_collections/holdfast/platform."""
    return (checkout() or PACKAGE) / "collections"


def collection() -> Path:
    """Return the root of the collection."""
    return checkout() or collections_path() / "ansible_collections/holdfast/platform"


def site_schema() -> str:
    """Return the JSON Schema of site.yml."""
    return (collection() / "plugins/plugin_utils/_site/schemas/site.json").read_text(encoding="utf-8")


def descriptors() -> dict[str, Path]:
    """Return the descriptor file of each service of the collection."""
    return {path.parts[-3]: path for path in sorted(collection().glob("roles/*/meta/service.yml"))}


def ansible(tool: str) -> list[str]:
    """Return the command that starts ansible-TOOL of this Python environment, which need not be on PATH."""
    script = Path(sys.executable).with_name(f"ansible-{tool}")
    return [str(script)] if script.is_file() else [sys.executable, "-m", "ansible", tool]
