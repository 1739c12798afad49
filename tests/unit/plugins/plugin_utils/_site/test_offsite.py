# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validation of `site_offsite`, and the repositories that follow from it."""

from __future__ import annotations

import json
from datetime import timedelta

import pytest

from ansible_collections.holdfast.platform.plugins.filter.backup import backup_files
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.backup import offsite_repositories
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import inputs, offsite
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidValueError

VALID = {"endpoint": "https://s3.example.org/", "bucket": "b-1", "access_key": "id", "secret_key": "hunter2\n"}
PEM = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"


def bucket(directory="/", **changes):
    return offsite.bucket({"site_offsite": VALID | changes, "site_name": "north", "site_directory": directory}.get)


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"endpoint": "http://s3.example.org"}, "endpoint: not an HTTPS URL"),
        ({"endpoint": "https://s3.example.org/backups"}, "endpoint: not an HTTPS URL"),
        ({"endpoint": "https://id:hunter2@s3.example.org"}, "endpoint: not an HTTPS URL"),
        ({"endpoint": "https://s3.example.org:99999"}, "endpoint: not an HTTPS URL"),
        ({"bucket": "s3://backups"}, "bucket: not a bucket name"),
        ({"prefix": "north/../south"}, "prefix: not a key prefix"),
        ({"secret_key": "hunter2\nrepo1-cipher-type=none"}, "secret_key: not a key"),
        ({"access_key": 1234}, "access_key: must be a string"),
        ({"secret": "hunter2"}, "secret: unknown key; did you mean 'secret_key'?"),
    ],
)
def test_error_names_file_and_key_but_no_value(changes, message) -> None:
    (problem,) = inputs.coerce_variables({"site_offsite": VALID | changes}, "group_vars/all.yml")
    assert str(problem).startswith(f"group_vars/all.yml: site_offsite.{message}")
    assert "hunter2" not in str(problem)


def test_templates_are_checked_at_run_time() -> None:
    assert list(inputs.coerce_variables({"site_offsite": VALID | {"secret_key": "{{ key }}"}}, "all.yml")) == []
    with pytest.raises(InvalidValueError, match="not a key"):
        bucket(secret_key="")


@pytest.mark.parametrize("text", [PEM, "\ufeff" + PEM.replace("\n", "\r\n"), f"# Zertifikat für S3\n{PEM}\n\n"])
def test_ca_file_as_people_save_it(tmp_path, text) -> None:
    (tmp_path / "ca.crt").write_bytes(text.encode())
    assert bucket(tmp_path, ca_file="ca.crt")["ca"] == PEM


def test_restic_gets_the_keys_only_in_a_private_file() -> None:
    repositories = offsite_repositories("shop", bucket(prefix="/a/b/"), [], timedelta(hours=1))
    spec = {"service": "shop", "after": "shop.service", "produce": ["cp"], "passphrase": "p", "ssh_key": "k"}
    files = backup_files({**spec, "repositories": repositories, "directory": "web1"})
    (path,) = [path for path, file in files.items() if "hunter2" in file["content"]]
    settings = json.loads(files[path]["content"])
    assert files[path]["mode"] == "0600"
    assert settings["repositories"] == {"offsite": "s3:https://s3.example.org/b-1/a/b/shop/web1"}
    assert settings["s3"]["environment"]["AWS_SECRET_ACCESS_KEY"] == "hunter2"
    assert "hunter2" not in str(settings["s3"]["options"])


def test_backup_store_cannot_have_the_name_of_the_bucket() -> None:
    with pytest.raises(InvalidValueError, match="rename this backup store"):
        offsite_repositories("shop", bucket(), [{"name": "offsite"}], timedelta(hours=1))
