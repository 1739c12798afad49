# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the declared releases and add-ons, and convert them to the module's payload."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from ansible.utils.vars import merge_hash

from .._site import documents
from .._site.duration import parse_duration
from .._site.problems import SCHEMAS, InvalidError, InvalidValueError, Problem, plain, schema_problems
from . import charts

RELEASES, ADDONS = "kubernetes_apps_releases", "kubernetes_apps_addons"
_FILE = "inventory"
_SOURCE = ("chart", "repository", "version", "digest", "username", "password")

Object = dict[str, Any]


@dataclass(frozen=True)
class Site:
    """What the declarations refer to.

    directory: where relative paths start. cache: for downloaded manifests. mirror: the OCI repository to ask first for
    an add-on's chart. has: whether a service has hosts. render: returns an add-on's releases, given its options.
    """

    directory: Path
    cache: Path
    mirror: str
    has: Callable[[str], bool]
    render: Callable[[str, Object], Object]


def validate(variables: Object) -> None:
    """Raise InvalidError unless variables match the schema. Values that may contain a secret are not shown."""
    if problems := schema_problems(variables, "kubernetes_apps", _FILE):
        raise InvalidError(
            replace(one, value=None) if isinstance(one.value, (dict, list)) or "pass" in one.key else one
            for one in problems
        )


def payload(releases: Object, addons: Object, site: Site) -> list[Object]:
    """Return the add-ons' releases and then the site's own, in the order of installation. Raises InvalidError."""
    addons = {name: {} if given is None else given for name, given in addons.items()}
    validate({RELEASES: releases, ADDONS: addons})
    converted: dict[tuple[str, str], Object] = {}
    problems = []
    own = ((f"{RELEASES}.{name}", name, spec, "") for name, spec in releases.items())
    for key, name, spec, mirror in [*_expand(addons, site), *own]:
        try:
            release = _convert(key, spec.get("name", name), spec, site, mirror)
        except InvalidValueError as error:
            problems.append(Problem(_FILE, *error.args))
            continue
        first = converted.setdefault((release["namespace"], release["name"]), release)
        if first is not release:
            problems.append(Problem(_FILE, key, None, f"the same release as {first['key']}", "remove or rename it"))
    if problems:
        raise InvalidError(problems)
    return list(converted.values())


def known_addons() -> Object:
    """Return the schema of each add-on, in the order of installation."""
    schema = json.loads((SCHEMAS / "kubernetes_apps.json").read_text(encoding="utf-8"))
    known: Object = schema["properties"][ADDONS]["properties"]
    return known


def _expand(addons: Object, site: Site) -> Iterator[tuple[str, str, Object, str]]:
    """Yield the key, name, declaration and mirror of each release that the add-ons consist of."""
    for name, schema in known_addons().items():
        if name not in addons:
            continue
        key, given = f"{ADDONS}.{name}", addons[name]
        for needed in schema.get("x-services", ()):
            if not site.has(needed):
                raise InvalidError([Problem(_FILE, key, None, f"needs the service {needed}", "add it to site.yml")])
        for needed in schema.get("x-addons", ()):
            if needed not in addons:
                raise InvalidError([Problem(_FILE, key, None, f"needs the add-on {needed}", f"add it to {ADDONS}")])
        overrides = {option: value for option, value in given.items() if option != "options"}
        for release, spec in site.render(name, given.get("options", {})).items():
            if release != name:
                yield f"{key} ({release})", release, spec, site.mirror
            elif "chart" in overrides:
                yield key, release, _override({k: v for k, v in spec.items() if k not in _SOURCE}, overrides), ""
            else:
                yield key, release, _override(spec, overrides), site.mirror


def _override(spec: Object, overrides: Object) -> Object:
    """Apply a site's settings to an add-on's release. Its own values rank below the site's files and values."""
    return {**spec, "values": {}, **overrides, "defaults": spec.get("values", {})}


def _convert(key: str, name: str, spec: Object, site: Site, mirror: str) -> Object:
    chart = _chart(key, spec, site)
    values = spec.get("defaults", {})
    for file in documents.find(spec.get("values_files", ()), site.directory, f"{key}.values_files"):
        for document in documents.parse(file):
            if not isinstance(document, dict):
                raise InvalidValueError(f"{key}.values_files", str(file), "must be a mapping", "write keys and values")
            values = merge_hash(values, plain(document))
    try:
        timeout = int(parse_duration(spec.get("timeout", "5m")).total_seconds())
    except ValueError as error:
        raise InvalidValueError(f"{key}.timeout", spec["timeout"], str(error), "use a duration such as 10m") from None
    identity = {option: spec.get(option) for option in _SOURCE[:4]} if "sources" in chart else chart
    if mirror and "sources" in chart and "digest" not in spec:
        copy = {"chart": f"{mirror}/{spec['chart'].rpartition('/')[2]}", "version": spec["version"]}
        chart = {"sources": [copy, *chart["sources"]]}
    return {
        "key": key,
        "name": name,
        "namespace": spec.get("namespace", name),
        "identity": hashlib.sha256(json.dumps(identity, sort_keys=True).encode()).hexdigest()[:40],
        **chart,
        "values": merge_hash(values, spec.get("values") or {}),
        "timeout": timeout,
        **{option: spec[option] for option in ("pod_security", "wait", "force_conflicts") if option in spec},
    }


def _chart(key: str, spec: Object, site: Site) -> Mapping[str, Any]:
    """Return where a release's chart comes from: `sources`, `archive` or `files`."""

    def refuse(options: tuple[str, ...], reason: str) -> None:
        for option in options:
            if spec.get(option):
                raise InvalidValueError(f"{key}.{option}", None, reason, "remove it")

    if "chart" not in spec:
        if "manifests" not in spec and "objects" not in spec:
            raise InvalidValueError(f"{key}.chart", None, "missing", "specify a chart, manifests or objects")
        refuse((*_SOURCE, "values", "values_files"), "applies only to a chart")
        read = charts.read_manifests(f"{key}.manifests", spec.get("manifests", ()), site.directory, site.cache)
        return charts.wrap(key, [*read, *spec.get("objects", ())])
    refuse(("manifests", "objects"), "cannot be combined with a chart, but can be a release of its own")
    is_oci = spec["chart"].startswith("oci://")
    if not is_oci and "repository" not in spec:
        refuse(_SOURCE[2:], "applies only to a chart with `repository` or oci://")
        return charts.local(f"{key}.chart", spec["chart"], site.directory)
    if is_oci:
        refuse(("repository",), "cannot be combined with oci://")
    if "version" not in spec and not (is_oci and "digest" in spec):
        raise InvalidValueError(f"{key}.version", None, "missing", "specify the chart's exact version")
    if ("username" in spec) != ("password" in spec):
        raise InvalidValueError(key, None, "has only one of username and password", "specify both")
    return {"sources": [{option: spec[option] for option in _SOURCE if option in spec}]}
