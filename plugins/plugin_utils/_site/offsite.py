# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The site's off-site bucket: validate `site_offsite` and describe a service's repository in it."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from .problems import InvalidValueError, check_keys, text_of

VARIABLE = "site_offsite"
REQUIRED = ("endpoint", "bucket", "access_key", "secret_key")
_SEGMENT = r"[A-Za-z0-9_-][A-Za-z0-9._-]*"
_CREDENTIAL = (r"[!-~]{1,256}", "not a key", "use the value that the provider issued, without spaces")
#: Each key's pattern, with the reason and the fix if a value does not match. The values end up in URLs and INI files.
_FORMS = {
    "endpoint": (
        r"https://[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?(:([1-5]?\d{1,4}|6[0-4]\d{3}))?/?",
        "not an HTTPS URL without a path",
        "write https://s3.example.org, with a port if necessary",
    ),
    "bucket": (r"[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]", "not a bucket name", "write only the name, without s3://"),
    "region": (r"[A-Za-z0-9_-]{1,63}", "not a region name", "write it as eu-central-1"),
    "prefix": (rf"/?{_SEGMENT}(/{_SEGMENT})*/?", "not a key prefix", "use letters, digits, `.`, `_`, `-` and `/`"),
    "addressing": (r"path|virtual", "not an addressing style", "write path or virtual"),
    "ca_file": (r".+", "not a file name", "name a PEM file, relative to the inventory directory"),
    "access_key": _CREDENTIAL,
    "secret_key": _CREDENTIAL,
}


def validate(value: Any, key: str = VARIABLE, is_deferred: Callable[[Any], bool] = lambda _: False) -> None:
    """Raise InvalidValueError for the first problem. Values for which `is_deferred` is true are checked at run time."""
    if not value:
        return
    check_keys(value, key, _FORMS, REQUIRED)
    for name, item in value.items():
        if is_deferred(item):
            continue
        if not isinstance(item, str):
            raise InvalidValueError(f"{key}.{name}", None, "must be a string", "put the value in quotes")
        pattern, reason, fix = _FORMS[name]
        if not re.fullmatch(pattern, item.strip()):
            raise InvalidValueError(f"{key}.{name}", None, reason, fix)


def bucket(setting: Callable[[str, Any], Any]) -> dict[str, str]:
    """Return the bucket with its defaults and the text of its CA, or an empty mapping if the site has none.

    setting: returns a variable or a default. Raises InvalidValueError, or InvalidError if the CA file is unreadable.
    """
    value = setting(VARIABLE, {})
    validate(value)
    if not value:
        return {}
    defaults = {"region": "us-east-1", "prefix": setting("site_name", "holdfast"), "addressing": "path"}
    result = {name: str(item).strip() for name, item in {**defaults, **value}.items()}
    ca = ""
    if ca_file := result.pop("ca_file", ""):
        path = Path(setting("site_directory", None) or setting("inventory_dir", "."), Path(ca_file).expanduser())
        certificates = re.findall(
            r"(?s)-----BEGIN CERTIFICATE-----.+?-----END CERTIFICATE-----", text_of(path, str(path))
        )
        if not certificates:
            raise InvalidValueError(f"{VARIABLE}.ca_file", str(path), "has no certificate", "name a PEM file")
        ca = "\n".join(certificates) + "\n"
    return result | {"endpoint": result["endpoint"].rstrip("/"), "prefix": result["prefix"].strip("/"), "ca": ca}


def repository(site_bucket: Mapping[str, str], service: str) -> dict[str, Any]:
    """Return the bucket's settings with a service's `path` in it, and the endpoint's `address` and `port`."""
    url = urlsplit(site_bucket["endpoint"])
    path = f"/{site_bucket['prefix']}/{service}"
    return {**site_bucket, "address": url.hostname, "port": url.port or 443, "path": path}
