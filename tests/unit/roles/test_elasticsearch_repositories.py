# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Elasticsearch's snapshot repositories. The lab's server has no S3 module, so no scenario can use a bucket."""

from __future__ import annotations

import json

import pytest

from tests.roles import evaluate_in_role, site

pytestmark = pytest.mark.ansible

OFFSITE = {"endpoint": "https://s3.example.org", "bucket": "far", "access_key": "id", "secret_key": "secret"}
VALUES = {name: f"{{{{ __elasticsearch_{name} }}}}" for name in ("settings", "keystore", "repositories", "trusted")}


def test_standby_reads_the_other_bucket_but_never_restores_from_it(tmp_path):
    other = site("etcd", "postgresql") | {"standby": "inventory", "backups": False}
    (tmp_path / "north/group_vars").mkdir(parents=True)
    (tmp_path / "north/site.yml").write_text(json.dumps(other).replace('"db', '"far').replace(".11", ".12"))
    (tmp_path / "north/group_vars/all.yml").write_text(json.dumps({"site_offsite": OFFSITE}))
    inventory = site("etcd", "postgresql", "elasticsearch") | {"name": "south", "standby_of": "north", "backups": False}
    names = ("repositories", "backup_repositories", "restore_repositories", "standby_repository")
    wanted = {name: f"{{{{ __elasticsearch_{name} }}}}" for name in names}

    values = evaluate_in_role(
        tmp_path, "elasticsearch", inventory, wanted, elasticsearch_offsite=True, site_offsite=OFFSITE
    )

    peer = values["repositories"][values["standby_repository"]]["settings"]
    assert (peer["base_path"], peer["readonly"]) == ("north/elasticsearch", True)
    assert values["backup_repositories"] == values["restore_repositories"] == ["offsite"]


def test_both_buckets_get_a_client_and_a_repository(tmp_path):
    inventory = site("etcd", "postgresql", "object_store", "elasticsearch") | {"backups": False}
    variables = {"elasticsearch_offsite": True, "site_offsite": OFFSITE, "elasticsearch_object_store": "near"}
    roots = {"roots": "{{ lookup('holdfast.platform.trusted_roots') }}"}

    values = evaluate_in_role(tmp_path, "elasticsearch", inventory, VALUES | roots, **variables)

    assert {key: value for key, value in values["settings"].items() if key.startswith("s3.")} == {
        "s3.client.offsite.endpoint": "https://s3.example.org",
        "s3.client.offsite.region": "us-east-1",
        "s3.client.offsite.path_style_access": True,
        "s3.client.object_store.endpoint": "https://s3.north.example.org:8333",
        "s3.client.object_store.region": "us-east-1",
        "s3.client.object_store.path_style_access": True,
    }
    assert values["keystore"]["s3.client.offsite.secret_key"] == "secret"
    assert values["keystore"]["s3.client.object_store.access_key"] == "elasticsearch_a"
    locations = {
        name: (one["settings"]["bucket"], one["settings"]["base_path"]) for name, one in values["repositories"].items()
    }
    assert locations == {"offsite": ("far", "north/elasticsearch"), "object_store": ("near", "elasticsearch")}
    assert values["trusted"] == values["roots"].strip()


@pytest.mark.parametrize(("standby", "checked"), [("", ["/srv/other", "/srv/own"]), ("other", ["/srv/own"])])
def test_snapshots_of_the_other_site_do_not_prevent_a_bootstrap(tmp_path, standby, checked):
    repositories = {name: {"type": "fs", "settings": {"location": f"/srv/{name}"}} for name in ("own", "other")}
    variables = {"elasticsearch_repositories": repositories, "elasticsearch_standby_repository": standby}
    inventory, wanted = site("etcd", "elasticsearch") | {"backups": False}, {"own": "{{ __elasticsearch_own_shared }}"}
    assert evaluate_in_role(tmp_path, "elasticsearch", inventory, wanted, **variables) == {"own": checked}
