# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconcile the users of a ledger. Its API stores an owner with each user."""

from __future__ import annotations

from http import HTTPStatus
from typing import Any
from urllib.parse import quote

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils import service

NAME, SECRET = {"type": "str", "required": True}, {"type": "str", "required": True, "no_log": True}
USER = {"name": NAME, "password": SECRET, "roles": {"type": "list", "elements": "str", "default": []}}


def reconcile(given: dict[str, Any], *, check: bool) -> dict[str, Any]:
    url, passwords = given["url"], {user["name"]: user["password"] for user in given["users"]}

    def request(path: str, user: str = "admin", password: str = given["password"], **options: Any) -> Any:
        return service.Client([url], ca_path=given["ca"], username=user, password=password).request(
            url, path, **options
        )

    def read(_live: object) -> list[tuple[tuple[str, str], Any]]:
        return [(("user", name), body) for name, body in request("/users").items()]

    def write(change: service.Change[Any]) -> None:
        body = {**change.desired, "password": passwords[change.key[1]]}
        request(f"/users/{quote(change.key[1], safe='')}", method="PUT", body=body)

    def delete(change: service.Change[Any]) -> None:
        request(f"/users/{quote(change.key[1], safe='')}", method="DELETE")

    def matches(change: service.Change[Any]) -> bool:
        try:
            request("/state", change.key[1], passwords[change.key[1]])
        except service.FailedError as error:
            if error.status != HTTPStatus.UNAUTHORIZED:
                raise
            return False
        return bool(change.desired == change.current)

    def claim(_key: object, body: Any) -> service.Claim:
        return service.Claim.INTACT if body["owner"] == "holdfast" else service.Claim.NONE

    desired = {("user", user["name"]): {"roles": user["roles"], "owner": "holdfast"} for user in given["users"]}
    kinds = {"user": service.Kind(read, write, delete)}
    return service.reconcile(kinds, desired, matches=matches, claim=claim, check=check)


if __name__ == "__main__":
    users = {"type": "list", "elements": "dict", "options": USER, "required": True}
    module = AnsibleModule({"url": NAME, "ca": NAME, "password": SECRET, "users": users}, supports_check_mode=True)
    try:
        module.exit_json(**reconcile(module.params, check=module.check_mode))
    except service.Failed as error:
        module.fail_json(msg=str(error))
