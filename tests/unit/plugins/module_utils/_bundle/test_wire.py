# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The wire format: payloads survive a round trip, and corruption is detected."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._bundle import wire


@pytest.mark.parametrize("blobs", [[], [b""], [b"one", b"\x00\xff" * 1000], [bytes([n]) * n for n in range(50)]])
def test_request_and_contents_survive_a_round_trip(blobs: list[bytes], tmp_path: Path) -> None:
    contents = [wire.Content.of_bytes(text) for text in blobs]
    request, found = wire.unpack(wire.pack({"name": "n", "umlaut": "\u00fc"}, contents))
    assert request == {"name": "n", "umlaut": "\u00fc"}
    assert [found[content.sha256].read() for content in contents] == blobs
    file = tmp_path / "contents"
    with file.open("wb") as stream:
        wire.write_file(stream, contents)
    found = wire.read_file(file)
    assert [found[content.sha256].read() for content in contents] == blobs


@pytest.mark.parametrize("text", ["", "not base64!", "AAAA", "eJwDAAAAAAE="])
def test_corrupt_payload_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match="corrupted in transit"):
        wire.unpack(text)


def test_copy_detects_changed_or_truncated_content(tmp_path: Path) -> None:
    path = tmp_path / "x"
    path.write_bytes(b"right")
    content = wire.Content.of_file(path)
    for text in (b"wrong", b"cut"):
        path.write_bytes(text)
        with pytest.raises(wire.Damaged, match=content.sha256), (tmp_path / "copy").open("wb") as stream:
            content.copy_to(stream)


def test_hash_file_refuses_a_symlink(tmp_path: Path) -> None:
    (tmp_path / "link").symlink_to("/etc/hostname")
    with pytest.raises(OSError, match="symbolic links"):
        wire.hash_file(tmp_path / "link")
