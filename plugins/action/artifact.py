# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `artifact`: install binaries that the distribution does not package, from the mirror."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any, ClassVar

from ansible.errors import AnsibleActionFail

from ..plugin_utils._artifacts import lock as artifact_lock
from ..plugin_utils._artifacts import mirror as artifacts_mirror
from ..plugin_utils._artifacts import upload


class ActionModule(upload.MirrorAction):
    """Action `holdfast.platform.artifact`."""

    arguments: ClassVar = {
        **upload.ARGUMENTS,
        "images": {"type": "list", "elements": "str", "default": []},
        "hold": {"type": "dict", "default": {}},
        "unpack": {"type": "bool", "default": False},
        "keep": {"type": "int", "default": 2},
        "state": {"type": "str", "choices": ["present", "fetched"], "default": "present"},
    }

    def build_payload(
        self, params: Mapping[str, Any], lock: artifact_lock.Lock, mirror: Path, url: str
    ) -> tuple[dict[str, Any], dict[str, Any], dict[str, Path]]:
        """See MirrorAction. Images are only checked, not uploaded."""
        if params["keep"] < 1:
            raise AnsibleActionFail(f"keep ({params['keep']}): must be at least 1; the active version is always kept")
        for name, path in params["hold"].items():
            if name not in params["names"]:
                raise AnsibleActionFail(f"hold.{name} ({path}): cannot hold an artifact that is not listed in names")
        artifacts, files = artifacts_mirror.offers(mirror, lock.select(params["names"]), url)
        images, _ = artifacts_mirror.images(mirror, lock.images(params["images"]), url)
        arguments = {key: params[key] for key in ("names", "images", "hold", "unpack", "keep", "state")}
        return arguments, {"wanted": artifacts, "images": images}, files
