# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `images`: import container images from the mirror into a host's containerd."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any, ClassVar

from ..plugin_utils._artifacts import lock as artifact_lock
from ..plugin_utils._artifacts import mirror as artifacts_mirror
from ..plugin_utils._artifacts import upload


class ActionModule(upload.MirrorAction):
    """Action `holdfast.platform.images`."""

    arguments: ClassVar = {**upload.ARGUMENTS, "pull": {"type": "bool", "default": False}}

    def build_payload(
        self, params: Mapping[str, Any], lock: artifact_lock.Lock, mirror: Path, url: str
    ) -> tuple[dict[str, Any], dict[str, Any], dict[str, Path]]:
        """See MirrorAction."""
        images, files = artifacts_mirror.images(mirror, lock.images(params["names"]), url)
        return {key: params[key] for key in ("names", "pull")}, {"wanted": images}, files
