# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read single settings of ansible.cfg. Starting ansible-config for them would cost half a second."""

from __future__ import annotations

import configparser
import os
from pathlib import Path

from holdfast_cli.errors import CommandError


class Config:
    """An ansible.cfg, or Ansible's defaults when there is no file."""

    def __init__(self, path: Path | None) -> None:
        self.path = path
        self._parser = configparser.ConfigParser(inline_comment_prefixes=(";",), interpolation=None)
        try:
            self._parser.read([path] if path else [], encoding="utf-8")
        except (configparser.Error, UnicodeError) as error:
            raise CommandError(f"cannot read {path}: {error}") from None

    def value(self, section: str, key: str, variable: str) -> str:
        """Return a setting. The environment variable wins, as in Ansible."""
        return os.environ.get(variable) or str(self._parser.get(section, key, fallback=""))

    def enabled(self, section: str, key: str, variable: str) -> bool:
        """Return a boolean setting that is off by default."""
        return self.value(section, key, variable).lower() in ("1", "y", "yes", "on", "t", "true")

    def paths(self, key: str, variable: str, separator: str = os.pathsep) -> list[str]:
        """Return a list of paths from [defaults]. Relative paths in the file start at the file's directory."""
        base = self.path.parent if self.path and not os.environ.get(variable) else Path.cwd()
        entries = (entry.strip() for entry in self.value("defaults", key, variable).split(separator))
        home = self.value("defaults", "home", "ANSIBLE_HOME") or "~/.ansible"
        expanded = (os.path.expandvars(entry.replace("{{ ANSIBLE_HOME }}", home)) for entry in entries if entry)
        return [str(base / Path(entry.replace("{{CWD}}", str(Path.cwd()))).expanduser()) for entry in expanded]
