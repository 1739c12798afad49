# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters that validate and complete the Elasticsearch, RabbitMQ and S3 objects of an inventory."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import PurePath
from typing import Any

from ..module_utils._elasticsearch import plan
from ..module_utils._host.run import Failed
from ..module_utils._rabbitmq import export, model
from ..plugin_utils._keycloak import declarations as keycloak_declarations
from ..plugin_utils._keycloak import settings as keycloak_settings
from ..plugin_utils._object_store import declarations
from ..plugin_utils._secrets.users import LOGIN_KEYS
from ..plugin_utils._site.filter_errors import filter_errors
from ..plugin_utils._vault import declarations as vault_declarations

#: By kind, the key that every request body has, and its type.
_REQUIRED: Mapping[str, tuple[str, type | tuple[type, ...]]] = {
    "lifecycles": ("policy", Mapping),
    "pipelines": ("processors", list),
    "component_templates": ("template", Mapping),
    "index_templates": ("index_patterns", (list, str)),
}


def _is_body(kind: str, content: Any) -> bool:
    key, expected = _REQUIRED[kind]
    return isinstance(content, Mapping) and isinstance(content.get(key), expected)


def _parse_file(kind: str, file: str, content: Any) -> dict[str, Any]:
    """Return the objects of one file, without the fields that Elasticsearch adds and refuses as input."""
    try:
        bodies = {PurePath(file).stem: content} if _is_body(kind, content) else plan.KINDS[kind].read(content)
    except (AttributeError, LookupError, TypeError):
        bodies = {}
    if not bodies or not all(_is_body(kind, body) for body in bodies.values()):
        raise Failed(
            f"{file}: no {plan.KINDS[kind].words} found; expected a request body with `{_REQUIRED[kind][0]}`, or the "
            f"response of GET {plan.KINDS[kind].place}/<name>"
        )
    return {
        name: {key: value for key, value in body.items() if key not in plan.GENERATED_FIELDS}
        for name, body in bodies.items()
    }


def _check_repository(name: str, body: Any) -> None:
    location = f"elasticsearch_repositories.{name}"
    if not isinstance(body, Mapping) or not body.get("type"):
        raise Failed(
            f"{location}: needs `type` and `settings`, like {{type: fs, settings: {{location: /srv/snapshots}}}}"
        )
    if unknown := sorted(map(str, set(body) - {"type", "settings", "uuid", "verify"})):
        raise Failed(f"{location}.{unknown[0]}: unknown key; the options of a repository belong under `settings`")
    settings = body.get("settings", {})
    if not isinstance(settings, Mapping):
        raise Failed(f"{location}.settings: must be a mapping")
    if body["type"] == "fs" and not (isinstance(settings.get("location"), str) and settings["location"]):
        raise Failed(f"{location}.settings.location: a repository of type fs needs the path of a shared directory")


def _merged(declared: Mapping[str, Any], kind: str, documents: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    merged, sources = dict(declared), dict.fromkeys(declared, f"elasticsearch_{kind}")
    for document in documents:
        for name, body in _parse_file(kind, document["file"], document["content"]).items():
            if name in merged:
                raise Failed(
                    f"{document['file']}: {plan.display_name((kind, name))} is also declared in {sources[name]}"
                )
            merged[name], sources[name] = body, document["file"]
    if kind == "repositories":
        for name, body in merged.items():
            _check_repository(name, body)
    return merged


def elasticsearch_objects(
    given: Mapping[str, Any] | None, kind: str, documents: Sequence[Mapping[str, Any]] = ()
) -> dict[str, Any]:
    """Return the objects by name. Raises AnsibleFilterError with the variable or file, and the cause."""
    with filter_errors(Failed):
        objects = plan.declared({kind: _merged(given or {}, kind, documents)})
    return {name: body for (_, name), body in objects.items()}


def elasticsearch_s3(buckets: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the `settings`, `keystore`, `repositories` and `cas` for one S3 client and repository per bucket."""
    result: dict[str, Any] = {"settings": {}, "keystore": {}, "repositories": {}, "cas": []}
    for name, bucket in buckets.items():
        if not bucket:
            continue
        client = f"s3.client.{name}"
        result["settings"] |= {f"{client}.{key}": bucket[key] for key in ("endpoint", "region")}
        result["settings"][f"{client}.path_style_access"] = bucket["addressing"] == "path"
        result["keystore"] |= {f"{client}.{key}": bucket[key] for key in ("access_key", "secret_key")}
        # Objects stay below the 5 GB that a rollback of the bucket can copy.
        settings = {"client": name, "bucket": bucket["bucket"], "base_path": bucket["path"][1:], "chunk_size": "1gb"}
        readonly = {"readonly": True} if bucket.get("readonly") else {}
        result["repositories"][name] = {"type": "s3", "settings": settings | readonly}
        result["cas"].append(bucket["ca"])
    return result


def rabbitmq_problem(
    vhosts: Mapping[str, Any],
    *,
    users: Mapping[str, Any],
    definitions: Iterable[Mapping[str, Any]],
    plugins: Iterable[str],
) -> str:
    """Return the first error, or an empty string."""
    reserved = [f"rabbitmq_vhosts.{name}" for name in vhosts if name == model.OWN_VHOST]
    reserved += [f"rabbitmq_users.{name}" for name in users if name in model.OWN_USERS]
    if reserved:
        return f"{reserved[0]}: this name is reserved for the role's own use; choose another one"
    if invalid := [plugin for plugin in plugins if not re.fullmatch(r"[a-z]\w*", plugin, re.ASCII)]:
        return f"rabbitmq_plugins: {invalid[0]!r} is not a plugin name such as rabbitmq_shovel"
    try:
        model.parse_vhosts(vhosts)
        model.parse_users(
            {**{key: value for key, value in user.items() if key not in LOGIN_KEYS}, "name": name}
            for name, user in users.items()
            if isinstance(user, Mapping)
        )
        export.parse_exports(definitions)
    except Failed as error:
        return str(error)
    return ""


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {
            "elasticsearch_objects": elasticsearch_objects,
            "elasticsearch_s3": elasticsearch_s3,
            "keycloak_conf": keycloak_settings.render,
            "keycloak_objects": keycloak_declarations.objects,
            "keycloak_problems": keycloak_declarations.find_problems,
            "keycloak_secrets": keycloak_declarations.secret_names,
            "object_store_problems": declarations.find_problems,
            "rabbitmq_problem": rabbitmq_problem,
            "vault_objects": vault_declarations.objects,
            "vault_problems": vault_declarations.find_problems,
        }
