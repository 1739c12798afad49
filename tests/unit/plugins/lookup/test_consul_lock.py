# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup of a lock file for the Consul version that a cluster runs."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml
from ansible.errors import AnsibleError

from ansible_collections.holdfast.platform.plugins.lookup.consul_lock import lock_file_for
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock, mirror


def test_running_cluster_version_is_found_in_the_mirror(tmp_path: Path) -> None:
    """The site's lock file follows the manual: it has a newer version and no `build`."""
    (shipped,) = lock.load().select(["consul"])
    document, site = yaml.safe_load(lock.LOCK.read_text()), tmp_path / "site.yml"
    document["artifacts"] = {"consul": {**document["artifacts"]["consul"], "version": "1.99.0"}}
    del document["artifacts"]["consul"]["build"]
    site.write_text(yaml.safe_dump(document))
    assert lock_file_for("1.99.0", site, tmp_path, tmp_path) == site
    with pytest.raises(AnsibleError, match=f"selects 1.99.0 and the mirror has no {shipped.version}"):
        lock_file_for(shipped.version, site, tmp_path, tmp_path)
    artifact_directory = mirror.Mirror(tmp_path, "amd64", "build").directory_for(shipped)
    artifact_directory.mkdir()
    (artifact_directory / mirror.RECORD).write_text(
        json.dumps({"archive": {"file": "consul.tar", "sha256": "0", "size": 1}})
    )
    assert lock.load(lock_file_for(shipped.version, site, tmp_path, tmp_path)).select(["consul"]) == [shipped]


@pytest.mark.parametrize(("running", "source"), [("1.14.11", "build"), ("1.14.11", "release"), ("1.15.4", "release")])
def test_consul_version_does_not_override_the_running_version(tmp_path: Path, running: str, source: str) -> None:
    def chosen(version: str) -> lock.Chooser:
        return lambda name, _: version if name == "consul" else ""

    installed = lock.load(chosen=chosen(running)).artifacts["consul"]
    (entry := mirror.Mirror(tmp_path, "amd64", source).directory_for(installed)).mkdir()
    (entry / mirror.RECORD).write_text(json.dumps({"archive": {"file": "consul.tar", "sha256": "0", "size": 1}}))
    for version in (running, "1.16.3"):
        file = lock_file_for(version, lock.LOCK, tmp_path, tmp_path, chosen("1.16.3"))
        assert lock.load(file, chosen=chosen("1.16.3")).artifacts["consul"].version == version
