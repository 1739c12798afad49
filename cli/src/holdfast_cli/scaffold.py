# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write a new site: validated first, and never over an existing file."""

from __future__ import annotations

import os
import secrets
from collections.abc import Sequence
from pathlib import Path

from holdfast_cli import runner, validation
from holdfast_cli.blueprint import GITIGNORE, Blueprint
from holdfast_cli.config import Config
from holdfast_cli.errors import USAGE, CommandError
from holdfast_cli.sites import Site


def refuse_existing(directory: Path, names: Sequence[str]) -> None:
    """Raise CommandError if one of these paths exists in the directory."""
    if found := [str(directory / name) for name in names if os.path.lexists(directory / name)]:
        raise CommandError(f"{', '.join(found)}: already exists. Nothing was written; choose another directory")


def create(directory: Path, blueprint: Blueprint) -> tuple[bool, Sequence[str]]:
    """Write the site. Return whether the vault password is new, and the warnings of the validation."""
    files = blueprint.files()
    refuse_existing(directory, [*files, f"inventories/{blueprint.name}"])
    vault = Path(blueprint.vault_password_file).expanduser()
    if vault.resolve().is_relative_to(directory.resolve()):
        message = f"{vault} would be in the site directory, and so in Git. Pass another --vault-password-file"
        raise CommandError(message, USAGE)
    fresh = not os.path.lexists(vault)
    if not fresh and not (vault.is_file() and vault.stat().st_size):
        raise CommandError(f"{vault} exists, but holds no password. Remove it, or pass another --vault-password-file")
    password = f"{secrets.token_urlsafe(32)}\n"
    warnings = _rehearse(files, password)
    written: list[Path] = []
    try:
        for name, text in files.items():
            written.append(_write(directory / name, text))
        if fresh:
            written.append(_write(vault, password, 0o600))
        _extend_gitignore(directory / ".gitignore")
    except OSError:
        for path in written:
            path.unlink()
        raise
    return fresh, warnings


def _rehearse(files: dict[str, str], password: str) -> list[str]:
    """Validate the files in a temporary directory, and return the warnings."""
    with runner.private_directory() as stage:
        for name, text in files.items():
            _write(stage / name, text)
        vault = _write(stage / "vault-password", password, 0o600)
        inventory = next(str(stage / name) for name in files if name.endswith("/site.yml"))
        site = Site(Config(stage / "ansible.cfg"), (inventory,))
        try:
            findings = validation.validate(site, environment={"ANSIBLE_VAULT_PASSWORD_FILE": str(vault)})
        except CommandError as error:
            raise CommandError(f"{str(error).replace(f'{stage}/', '')}\nNothing was written.") from None
        return [warning.replace(f"{stage}/", "") for warning in findings.warnings]


def _write(path: Path, text: str, mode: int = 0o666) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    with os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode), "w", encoding="utf-8") as file:
        file.write(text)
    return path


def _extend_gitignore(path: Path) -> None:
    text = path.read_text(encoding="utf-8", errors="replace") if path.exists() else ""
    missing = "".join(f"{line}\n" for line in GITIGNORE if line not in text.splitlines())
    with path.open("a", encoding="utf-8") as file:
        file.write(f"\n{missing}" if text and not text.endswith("\n") else missing)
