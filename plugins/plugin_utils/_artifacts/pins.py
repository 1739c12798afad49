# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checksums and digests that upstream publishes, compared with a lock file's pins."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial

from ...module_utils._host.run import Failed
from .._site.problems import InvalidError, Problem
from . import registry, release
from .lock import Artifact


def find_new(artifacts: Sequence[Artifact], architectures: Sequence[str]) -> dict[str, dict[str, str]]:
    """Return the pins that the lock file lacks, as {artifact: {URL or image reference: `sha256:...`}}.

    :raises InvalidError: upstream is unreachable, or contradicts an existing pin.
    """
    new: dict[str, dict[str, str]] = {}
    problems: list[Problem] = []
    for artifact in artifacts:
        key = f"pins.{artifact.name}"
        inline = {origin: pin for name in architectures for origin, pin in artifact.inline_pins(name).items()}
        for origin, query in dict(_queries(artifact, architectures)).items():
            try:
                published = query()
            except Failed as error:
                reason = f"cannot pin {origin}: {error}"
                fix = "check the entry and the controller's network access, or name only the other artifacts"
                raise InvalidError([*problems, Problem(artifact.file, key, None, reason, fix)]) from None
            pinned_key, pinned = (key, artifact.pin(origin)) if artifact.pin(origin) else inline.get(origin, (key, ""))
            if pinned not in ("", published):
                reason = f"pins {origin} to {pinned}, but upstream publishes {published}"
                fix = "find out why they differ; to accept upstream's value, delete that pin and rerun"
                problems.append(Problem(artifact.file, pinned_key, None, reason, fix))
            elif not artifact.pin(origin):
                new.setdefault(artifact.name, {})[origin] = published
    if problems:
        raise InvalidError(problems)
    return new


def _queries(artifact: Artifact, architectures: Sequence[str]) -> Iterator[tuple[str, Callable[[], str]]]:
    """Yield each download URL and image reference, with the function that gets its `sha256:...` from upstream."""
    for architecture in architectures:
        for download in release.downloads(artifact, architecture):
            yield download.url, partial(_checksum, download)
    for image in artifact.images:
        yield image.reference, partial(registry.digest, image.reference)


def _checksum(download: release.Download) -> str:
    return f"sha256:{release.published_checksum(download)}"
