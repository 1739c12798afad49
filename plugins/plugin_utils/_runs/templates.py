# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What each task of each host would do anew for its templates, as each has a process of its own: done once.

This reaches into Ansible. One that is made in another way does all that it always does, and nothing is lost.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from types import CodeType
from typing import Any

from ansible.release import __version__
from jinja2 import filters
from jinja2.bccache import FileSystemBytecodeCache

try:
    from ansible._internal._datatag._tags import Origin
    from ansible._internal._templating import _jinja_bits as bits
except ImportError:
    bits = None

COLLECTION = Path(__file__).resolve().parents[3]
#: How Ansible calls the place of the collection's roles, in a checkout too.
ROLES = "/ansible_collections/holdfast/platform/roles/"


def know(loader: Any, one: str, ours: Sequence[str]) -> None:
    """Let filters or tests be found at once. `one` is any that Ansible has, `ours` are those of this collection.

    For each that is not its own, Ansible looks at all files of a collection; and so it does for each of Jinja's.
    """
    loader.get(f"ansible.builtin.{one}")  # now it knows its own
    known = getattr(loader, "_cached_non_collection_wrappers", {})
    for name in (f"holdfast.platform.{name}" for name in ours):
        known[name] = loader.get(name)
    for name, made in getattr(bits, f"_BUILTIN_{loader.type.upper()}S", {}).items():
        made._original_path = made._original_path or filters.__file__  # `length` is Python's own, and has no file
        known.setdefault(name, made)


def keep(collection: Path = COLLECTION) -> None:
    """Keep what Jinja made of templates of this collection's roles, the expressions in their YAML among them.

    It lies beside the collection from run to run, as bytecode would, if that directory can be written. Templates of a
    site are never kept: passwords may stand in them.
    """
    try:
        environment, context = bits.AnsibleEnvironment, bits._TemplateCompileContext
        fields = bits._TEMPLATE_OVERRIDE_FIELD_NAMES
    except AttributeError:
        return
    directory = collection / ".cache/templates" / __version__
    with suppress(OSError):
        directory.mkdir(parents=True, exist_ok=True)
    if not directory.is_dir():
        return
    kept = FileSystemBytecodeCache(str(directory), "%s")
    compiled: Callable[..., CodeType] = environment.compile

    def compile_(self: Any, source: Any, *args: Any, **options: Any) -> CodeType:
        origin = None if args or options or not isinstance(source, str) else Origin.get_tag(source)
        if origin is None or not any(place in str(origin.path) for place in (ROLES, f"{collection}/roles/")):
            return compiled(self, source, *args, **options)
        now = context.current(optional=True)
        key = [
            str(source),
            now and now.escape_backslashes,
            sorted(self.extensions),
            *(getattr(self, one) for one in fields),
        ]
        with suppress(OSError):
            bucket = kept.get_bucket(self, repr(key), None, source)
            if bucket.code is None:
                bucket.code = compiled(self, source)
                kept.set_bucket(bucket)
            return bucket.code
        return compiled(self, source)

    environment.compile = compile_
