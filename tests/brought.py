# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gather what services bring for modules that all share: ``python -m tests.brought``.

A service's package has `GUARDS` in the file `guard.py`, `LOGINS` in `logins.py`, `REFUSALS` in `versions.py`,
`STATUS` in `status.py` and `LISTINGS` in `listing.py`.
Ansible carries to a host only what a module imports by name, so these imports have to be written down. Each stands in a
function, as a host compiles whatever is imported, each time.
"""

from __future__ import annotations

import ast
import json
from collections.abc import Iterator
from pathlib import Path

UTILS = Path(__file__).parents[1] / "plugins/module_utils"
#: What is gathered, by the file that gets it: its name, what it is, and which files of services have it.
KINDS = {
    "_certificate/logins.py": ("LOGINS", "Logins that services bring, by kind", "logins.py"),
    "_cluster/guards.py": ("GUARDS", "Guards that services bring, by kind", "guard.py"),
    "_cluster/statuses.py": ("STATUS", "Status checks of services, by the kind of their guard", "status.py"),
    "_copies/listings.py": ("LISTINGS", "Backup listings of services that do not use restic", "listing.py"),
    "_cluster/versions.py": ("REFUSALS", "Why a package may not go from one version to another", "versions.py"),
}
PREFIX = "from ansible_collections.holdfast.platform.plugins.module_utils"


def keys(path: Path, name: str) -> list[str]:
    """Name what a file has in its dictionary of that name."""
    for node in ast.parse(path.read_text(encoding="utf-8")).body:
        if isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) == name and isinstance(node.value, ast.Dict):
            return [ast.literal_eval(key) for key in node.value.keys if key]
    return []


def written(utils: Path = UTILS) -> Iterator[tuple[Path, str]]:
    """Give each of the gathering files, and what it should hold."""
    notice = "".join(Path(__file__).read_text(encoding="utf-8").partition('\n"""')[0])
    for target, (name, title, file) in KINDS.items():
        found = {path: keys(path, name) for path in sorted(utils.glob(f"_*/{file}")) if path != utils / target}
        cases = "".join(
            f"    if kind in {json.dumps(kinds)}:\n"
            + f"        {PREFIX}.{path.parent.name} import {path.stem} as {path.parent.name[1:]}\n\n"
            + f"        return {path.parent.name[1:]}.{name}[kind]\n"
            for path, kinds in found.items()
            if kinds
        )
        known = "".join(f'    "{kind}",\n' for kind in sorted(kind for kinds in found.values() for kind in kinds))
        yield (
            utils / target,
            f'{notice}\n"""{title}. Made by `make specs`."""\n\n'
            + "from __future__ import annotations\n\nfrom collections.abc import Callable\nfrom typing import Any\n\n"
            + f"KINDS = (\n{known})\n\n\n"
            + "def get(kind: str) -> Callable[..., Any]:\n"
            + '    """Import the file that has it, and no other. Raises KeyError."""\n'
            + f"{cases}    raise KeyError(kind)\n",
        )


def main() -> None:
    """Write them."""
    for path, text in written():
        path.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
