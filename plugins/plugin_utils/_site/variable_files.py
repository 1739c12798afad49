# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check and convert the variables of group_vars, host_vars and the command line, when a site is read."""

from __future__ import annotations

from collections.abc import Collection, Container
from pathlib import Path
from typing import Any

import yaml
from ansible.errors import AnsibleError
from ansible.parsing.vault import is_encrypted

from .._runs import ansible_internals
from . import hints, limits
from .inputs import coerce_variables
from .problems import InvalidError, Problem, abridged, bytes_of, unreadable, yaml_problem


def check(
    directory: Path, loader: Any, own: Container[str], groups: Collection[str] = (), hosts: Collection[str] = ()
) -> list[str]:
    """Convert the variables next to a site file and on the command line, and return the warnings about them.

    own: names that cannot be set. groups, hosts: those in the inventory.

    :raises InvalidError: with every problem that was found.
    """
    problems = list(coerce_variables(ansible_internals.extra_variables(loader), "--extra-vars", secret=True))
    files = []
    for folder in ("group_vars", "host_vars"):
        for file in map(str, loader.find_vars_files(str(directory), folder)):
            try:
                text, variables = _load(file, loader)
            except InvalidError as error:
                problems += error.problems
                continue
            if isinstance(variables, dict):
                files.append(hints.VariableFile(Path(file), directory / folder, text, dict(variables)))
                problems += coerce_variables(variables, file, own=own, secret=not text)
    if problems:
        raise InvalidError(problems)
    return abridged(list(hints.warnings(files, groups, hosts)))


def _load(file: str, loader: Any) -> tuple[str, Any]:
    """Return a file's text and its parsed content. The text is empty if the file is encrypted or only valid as JSON."""
    data = bytes_of(Path(file), file)
    text = ""
    if not is_encrypted(data):
        try:
            text = data.decode("utf-8-sig")
            limits.check_yaml(text)
        except limits.LimitError as error:
            raise InvalidError([yaml_problem(error, text, file)]) from None
        except (UnicodeDecodeError, yaml.YAMLError):  # Ansible decides whether it is readable
            text = ""
    try:
        return text, ansible_internals.file_variables(loader, file)
    except AnsibleError:
        problems: tuple[Problem, ...] = () if is_encrypted(data) else unreadable(data, file)
        raise InvalidError(problems) from None
