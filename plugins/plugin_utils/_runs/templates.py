# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Do templating work once that Ansible would repeat in the worker process of every task and host.

This uses Ansible internals. If they change, Ansible falls back to its normal behavior, and nothing breaks.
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
#: The path of the collection's roles as Ansible reports it, also in a checkout.
ROLES = "/ansible_collections/holdfast/platform/roles/"


def preload_plugins(loader: Any, one: str, ours: Sequence[str]) -> None:
    """Preload filters or tests. `one` is any built-in plugin, and `ours` are the plugins of this collection.

    Otherwise Ansible scans all files of a collection for each plugin that is not built in, including Jinja's own.
    """
    loader.get(f"ansible.builtin.{one}")  # loads all built-in plugins
    wrappers = getattr(loader, "_cached_non_collection_wrappers", {})
    for name in (f"holdfast.platform.{name}" for name in ours):
        wrappers[name] = loader.get(name)
    for name, wrapper in getattr(bits, f"_BUILTIN_{loader.type.upper()}S", {}).items():
        wrapper._original_path = (
            wrapper._original_path or filters.__file__
        )  # `length` is a Python built-in without a file
        wrappers.setdefault(name, wrapper)


def enable_bytecode_cache(collection: Path = COLLECTION) -> None:
    """Cache the compiled Jinja templates of this collection's roles, including the expressions in their YAML.

    Like Python bytecode, the cache persists in the collection's directory if that is writable. A site's templates are
    never cached, because they may contain passwords.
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
    bytecode_cache = FileSystemBytecodeCache(str(directory), "%s")
    original_compile: Callable[..., CodeType] = environment.compile

    def compile_(self: Any, source: Any, *args: Any, **options: Any) -> CodeType:
        origin = None if args or options or not isinstance(source, str) else Origin.get_tag(source)
        if origin is None or not any(prefix in str(origin.path) for prefix in (ROLES, f"{collection}/roles/")):
            return original_compile(self, source, *args, **options)
        current = context.current(optional=True)
        key = [
            str(source),
            current and current.escape_backslashes,
            sorted(self.extensions),
            *(getattr(self, field) for field in fields),
        ]
        with suppress(OSError):
            bucket = bytecode_cache.get_bucket(self, repr(key), None, source)
            if bucket.code is None:
                bucket.code = original_compile(self, source)
                bytecode_cache.set_bucket(bucket)
            return bucket.code
        return original_compile(self, source)

    environment.compile = compile_
