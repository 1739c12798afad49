# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names and identities of the registry's declared content, and the errors in its declarations."""

from __future__ import annotations

import gzip
import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._registry.declarations import items
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError
from tests.integration.registry import archives

OWN = "registry.north.example.org:5043"
DIGEST = f"sha256:{'a' * 64}"


@pytest.mark.parametrize(
    ("reference", "name", "source"),
    [
        ("traefik:v3.7.1", "docker.io/library/traefik:v3.7.1", None),
        ("docker.io/traefik:v3.7.1", "docker.io/library/traefik:v3.7.1", None),
        ("index.docker.io/library/traefik", "docker.io/library/traefik:latest", None),
        ("grafana/loki:3.4", "docker.io/grafana/loki:3.4", None),
        ("example.org/shop:1", "example.org/shop:1", None),
        ("localhost/shop:RC_1", "localhost/shop:RC_1", None),
        ("example.org:5000/a/b-c:1", "example.org_5000/a/b-c:1", "example.org:5000/a/b-c:1"),
        (f"quay.io/shop@{DIGEST}", f"quay.io/shop@{DIGEST}", None),
        (f"quay.io/shop:1@{DIGEST}", "quay.io/shop:1", f"quay.io/shop@{DIGEST}"),
    ],
)
def test_image_is_stored_under_its_normalized_name(reference: str, name: str, source: str | None) -> None:
    (item,) = items([reference], [], Path(), OWN)
    assert (item.name, item.source, item.digest) == (name, source or name, reference.partition("@")[2])


def test_files_are_identified_by_their_content(tmp_path: Path) -> None:
    image_id, index = archives.docker_archive(tmp_path / "shop.tar"), archives.oci_archive(tmp_path / "till.tar")
    chart = archives.chart(tmp_path / "shop.tgz", version="1.0.0+7")
    images = [{"name": f"{OWN}/shop:1", "archive": "shop.tar"}, {"name": f"till@{index}", "archive": "till.tar"}]
    found = items(images, ["*.tgz", str(tmp_path / "shop.tgz")], tmp_path, OWN)
    assert [(item.kind, item.name, item.digest) for item in found] == [
        ("docker-archive", "shop:1", image_id),
        ("oci-archive", f"docker.io/library/till@{index}", index),
        ("chart", "charts/shop:1.0.0_7", chart),
    ]
    assert json.loads(found[2].metadata) == {
        "apiVersion": "v2",
        "name": "shop",
        "version": "1.0.0+7",
        "appVersion": "1.10",
    }


def test_layers_of_an_archive_are_not_read(tmp_path: Path) -> None:
    def bytes_read() -> int:
        return int(Path("/proc/self/io").read_text().split()[1])

    archives.docker_archive(tmp_path / "shop.tar", bytes(16 << 20))
    before = bytes_read()
    items([{"name": "shop", "archive": "shop.tar"}], [], tmp_path, OWN)
    assert bytes_read() - before < 2 << 20


@pytest.mark.parametrize(
    ("images", "charts", "key", "reason"),
    [
        (["shop", "Shop:1"], [], "registry_images[1]", "not an image reference"),
        (["https://example.org/shop"], [], "registry_images[0]", "not an image reference"),
        (["shop@sha256:12"], [], "registry_images[0]", "not an image reference"),
        ([7], [], "registry_images[0]", "not an image reference"),
        ([f"{OWN}/shop:1"], [], "registry_images[0]", "its own upstream"),
        ([{"name": "shop"}], [], "registry_images[0].archive", "missing"),
        ([{"name": "shop", "file": "shop.tar"}], [], "registry_images[0].file", "unknown key"),
        ([{"name": "a b", "archive": "shop.tar"}], [], "registry_images[0].name", "not an image reference"),
        ([{"name": f"shop@{DIGEST}", "archive": "shop.tar"}], [], "registry_images[0].name", "with this digest"),
        ([{"name": "shop", "archive": "absent.tar"}], [], "registry_images[0].archive", "No such file"),
        ([{"name": "shop", "archive": "shop.tar.gz"}], [], "registry_images[0].archive", "not a complete"),
        ([{"name": "shop", "archive": "truncated.tar"}], [], "registry_images[0].archive", "not a complete"),
        ([{"name": "shop", "archive": "two.tar"}], [], "registry_images[0].archive", "has 2 images"),
        (["shop", {"name": "shop", "archive": "shop.tar"}], [], "registry_images[1]", "with other content"),
        ([], ["charts/*.tgz"], "registry_charts[0]", "matches no file"),
        ([], ["shop.tar"], "registry_charts[0]", "not a packaged chart"),
        ([], ["shop.tar.gz"], "registry_charts[0]", "not a packaged chart"),
        ([], ["upper.tgz"], "registry_charts[0]", "cannot store"),
        ([], ["a.tgz", "b.tgz"], "registry_charts[1]", "registry_charts[0] has this name"),
    ],
)
def test_error_names_the_key(tmp_path: Path, images: list[Any], charts: list[str], key: str, reason: str) -> None:
    archives.docker_archive(tmp_path / "shop.tar")
    archives.docker_archive(tmp_path / "two.tar", images=2)
    (tmp_path / "shop.tar.gz").write_bytes(gzip.compress((tmp_path / "shop.tar").read_bytes()))
    (tmp_path / "truncated.tar").write_bytes((tmp_path / "shop.tar").read_bytes()[:2000])
    archives.chart(tmp_path / "upper.tgz", name="Shop")
    archives.chart(tmp_path / "a.tgz")
    archives.chart(tmp_path / "b.tgz", values=b"a: 1")
    with pytest.raises(InvalidError) as raised:
        items(images, charts, tmp_path, OWN)
    (problem,) = raised.value.problems
    assert problem.key == key
    assert reason in problem.reason
