# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The secure settings of an Elasticsearch member, which it reads from its keystore when it starts."""

from __future__ import annotations

import hashlib
import json
import os
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from .._host.run import Failed, run

KEYSTORE_TOOL = Path("/usr/share/elasticsearch/bin/elasticsearch-keystore")
KEYSTORE = Path("/etc/elasticsearch/elasticsearch.keystore")
#: The declared settings by name. The file is absent if there are none.
DECLARED = Path("/etc/holdfast/elasticsearch/keystore.json")
#: The names of the managed settings. Other keystore entries are left alone.
MANAGED_NAMES = Path("/etc/holdfast/elasticsearch/keystore.names")
#: Digest of the declaration and the keystore after the last sync. Avoids calls to the tool, which take seconds each.
SYNCED_DIGEST = Path("/etc/holdfast/elasticsearch/keystore.filled")
#: Suffix of settings whose value is the content of a JSON file.
_FILE_SUFFIX = ".credentials_file"


def format_value(name: str, value: Any) -> str:
    """Format a value as one input line for `elasticsearch-keystore`. Raises Failed."""
    if isinstance(value, Mapping):
        if not name.endswith(_FILE_SUFFIX):
            raise Failed(f"elasticsearch_keystore: {name} has nested keys: use the full dotted setting name")
        return json.dumps(value)
    text = json.dumps(value) if isinstance(value, (bool, int, float)) else str(value or "").strip("\r\n")
    if not text:
        raise Failed(f"elasticsearch_keystore: {name} has no value")
    if "\n" in text or "\r" in text:
        try:
            return json.dumps(json.loads(text))
        except ValueError as error:
            raise Failed(
                f"elasticsearch_keystore: {name} has several lines, which is only allowed for a JSON file"
            ) from error
    return text


def digest() -> str:
    """Return a digest of the declared settings and the current keystore."""
    parts = [path.read_bytes() if path.exists() else b"" for path in (DECLARED, KEYSTORE)]
    return hashlib.sha256(b"".join(hashlib.sha256(part).digest() for part in parts)).hexdigest()


def sync(declared: Mapping[str, Any]) -> None:
    """Update the keystore to match the declared settings. Raises Failed."""
    lines = {name: format_value(name, value) for name, value in declared.items()}
    managed = set(MANAGED_NAMES.read_text(encoding="utf-8").split()) if MANAGED_NAMES.exists() else set()
    if not lines and not managed:
        return
    # Record the names first, so that the next run knows them if this one is interrupted.
    MANAGED_NAMES.write_text("\n".join(sorted(managed | lines.keys())), encoding="utf-8")
    env = {"ES_PATH_CONF": "/etc/elasticsearch"}
    if lines:
        run(
            [str(KEYSTORE_TOOL), "add", "--stdin", "--force", *lines],
            stdin="".join(f"{text}\n" for text in lines.values()),
            env=env,
        )
    if obsolete := managed - lines.keys():
        existing = run([str(KEYSTORE_TOOL), "list"], env=env).out.split()
        if obsolete := obsolete.intersection(existing):
            run([str(KEYSTORE_TOOL), "remove", *sorted(obsolete)], env=env)
    MANAGED_NAMES.write_text("\n".join(sorted(lines)), encoding="utf-8")
    SYNCED_DIGEST.write_text(digest(), encoding="ascii")


def main() -> int:
    """Sync the keystore before each start of a member, and to validate a configuration change."""
    if not KEYSTORE_TOOL.exists():  # check mode on a new host
        return 0
    os.umask(0o077)
    if SYNCED_DIGEST.exists() and SYNCED_DIGEST.read_text(encoding="ascii") == digest():
        return 0
    try:
        sync(json.loads(DECLARED.read_text(encoding="utf-8")) if DECLARED.exists() else {})
    except Failed as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
