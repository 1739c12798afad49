# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and print the result that a playbook leaves in site_result_file."""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import click

from holdfast_cli.errors import USAGE, CommandError

COLOURS = {"healthy": "green", "degraded": "yellow", "down": "red", "unreachable": "red", "leader": "cyan"}
WORDS = re.compile(rf"(?<![\w/-])({'|'.join(COLOURS)})(?![\w/-])")


@dataclass(frozen=True)
class Format:
    """How to print a result: as text, as JSON, or a JMESPath query of the JSON."""

    as_json: bool = False
    query: str | None = None
    colour: bool = False

    @property
    def structured(self) -> bool:
        """Return whether stdout has to be JSON and nothing else."""
        return self.as_json or self.query is not None

    def validate(self) -> None:
        """Refuse a malformed query before anything runs."""
        if self.query is not None:
            self._search(None, syntax_only=True)

    def render(self, result: Mapping[str, Any]) -> str:
        """Return the text to print. A query that yields a string gives it without quotes, unless --json is set."""
        if not self.structured:
            text = "\n".join(result["lines"])
            return WORDS.sub(lambda word: click.style(word[0], fg=COLOURS[word[0]]), text) if self.colour else text
        data: Any = {key: value for key, value in result.items() if key != "lines"}
        if self.query is not None:
            data = self._search(data)
        return data if isinstance(data, str) and not self.as_json else json.dumps(data, indent=2)

    def _search(self, data: object, *, syntax_only: bool = False) -> Any:
        import jmespath  # noqa: PLC0415 - only queries need it
        from jmespath.exceptions import JMESPathError  # noqa: PLC0415

        try:
            expression = jmespath.compile(self.query or "")
            return None if syntax_only else expression.search(data)
        except JMESPathError as error:
            raise CommandError(f"--query: {error}", USAGE) from None


def read(path: Path) -> dict[str, Any] | None:
    """Return the result, or None if the playbook left none."""
    try:
        result = json.loads(path.read_text(encoding="utf-8"))
    except (OSError, ValueError):
        return None
    return result if isinstance(result, dict) and "lines" in result else None


def width() -> int:
    """Return the columns that a table may use."""
    return shutil.get_terminal_size((120, 24)).columns
