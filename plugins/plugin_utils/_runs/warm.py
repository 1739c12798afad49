# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load plugins once, before Ansible forks. Otherwise the process of each task and host would load them again."""

from __future__ import annotations

import gc
import inspect
from functools import cache
from pathlib import Path

from ansible.plugins import loader

from . import result_cache

PLUGINS = Path(__file__).resolve().parents[2]


@cache
def up() -> None:
    """Load this collection's plugins, the filters and tests, and the connection, become and shell plugins."""
    result_cache.code_digest()
    for kind, found in (("action", loader.action_loader), ("lookup", loader.lookup_loader)):
        for file in (PLUGINS / kind).glob("*.py"):
            found.get(f"holdfast.platform.{file.stem}", class_only=True)
    for name in ("ansible.builtin.bool", "holdfast.platform.listed"):  # one filter loads all of its collection
        loader.filter_loader.get(name)
    loader.test_loader.get("ansible.builtin.version")
    for found, name in ((loader.connection_loader, "ssh"), (loader.become_loader, "sudo"), (loader.shell_loader, "sh")):
        found.get(name, class_only=True)
    inspect.stack()  # Ansible calls this for each skipped task, and the first call resolves the path of every module
    gc.freeze()  # a garbage collection in a worker would copy every page that it shares with this process
