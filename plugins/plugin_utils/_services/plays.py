# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render an operation's playbook from a template in `playbooks/parts/`, with a play for each supporting service."""

from __future__ import annotations

from collections.abc import Collection, Set
from pathlib import Path

from jinja2 import Environment, FileSystemLoader, StrictUndefined

from .._site.problems import Problem, nearest
from . import role_variables
from .catalogue import Catalogue, CatalogueError, Service

#: Ansible's special tags, and the operations that accept any task tag.
SPECIAL_TAGS, ANY_TAG_OPERATIONS = (
    frozenset({"all", "always", "never", "tagged", "untagged"}),
    frozenset({"main", "verify", "rotate"}),
)
#: Operations that run only for explicitly selected services.
EXPLICIT_OPERATIONS = frozenset({"drill", "remove", "restore", "upgrade"})
#: Operations on exactly one application.
APPLICATION_OPERATIONS = frozenset({"release", "releases", "rollback"})
PARTS = Path(__file__).resolve().parents[3] / "playbooks/parts"
#: The services that this run's `site` playbooks deploy. Filled while playbooks are read, before Ansible forks.
DEPLOYED: set[str] = set()


def selected(value: object, catalogue: Catalogue, operation: str = "main") -> list[str]:
    """Return the services that `site_service` selects, as a list or comma-separated names. `all` selects every service.

    :raises CatalogueError: a name is not a service that supports the operation, or the value would restore everything.
    """
    words = value if isinstance(value, list | tuple) else str(value or "").split(",")
    names = [name for word in words if (name := str(word).strip())]
    supported = (
        [service.name for service in catalogue.plays(operation)]
        if operation not in ANY_TAG_OPERATIONS
        else list(catalogue.services)
    )
    if operation == "refresh":
        supported = [service.name for service in catalogue.following("restore")]
    if operation in APPLICATION_OPERATIONS and (len(names) > 1 or not set(names) <= set(supported)):
        reason, fix = "not the name of one application", nearest(names[0], supported)
        raise CatalogueError([Problem("the command line", "site_service", ",".join(names), reason, fix)])
    if names == ["all"] and operation != "restore":
        return supported
    reason = "unknown service" if operation in ANY_TAG_OPERATIONS else f"no service of this name supports {operation}"
    if unknown := [name for name in names if name not in supported]:
        raise CatalogueError(
            [Problem("the command line", "site_service", one, reason, nearest(one, supported)) for one in unknown]
        )
    return names


def selected_by_tags(catalogue: Catalogue, tags: Collection[str]) -> Set[str]:
    """Return the services that these tags select. That is all services, unless every tag is a service name."""
    known = catalogue.services.keys()
    return set(tags) if tags and known >= set(tags) else known


def _templates() -> Environment:
    loader = FileSystemLoader(PARTS)
    jinja = Environment(loader=loader, undefined=StrictUndefined, trim_blocks=True)  # noqa: S701 - YAML, no HTML
    jinja.globals["is_optional"] = lambda service: role_variables.defines(service, "unneeded")
    return jinja


def restore_site_text(catalogue: Catalogue, groups: Collection[str], *, plan_only: bool) -> str:
    """Return the plays that rebuild a site.

    The plan needs the hosts to read the backups. Whatever that takes is deployed first: the backup stores, and the
    dependencies of prepared services that need no restored data themselves.
    """
    services = [one for one in catalogue.plays("main") if one.is_in_inventory(groups or catalogue.services)]
    restorable = [one for one in services if one.has_own_restore]
    late = {one.name for one in restorable}
    for one in services:
        if late.intersection(one.after):
            late.add(one.name)
    needed = {"base", "backup_store"}
    for one in reversed(services):
        if one.name in needed or (one in restorable and "prepare" in one.operations):
            needed.update(one.after)
    early = [one for one in services if one.name in needed - late]
    return (
        _templates()
        .get_template("restore_site.yml.j2")
        .render(
            early=early,
            restorable=restorable,
            late=[one for one in services if one not in early],
            plan_only=plan_only,
            playbooks=PARTS.parent,
        )
    )


def standby_text(
    operation: str, catalogue: Catalogue, groups: Collection[str], chosen: Collection[str], **flags: bool
) -> str:
    """Return the plays of `failover` or `refresh`.

    chosen: the services to refresh; empty for all. flags: `plan_only`, and `confirmed` to omit a failover's plan.
    """

    def placed(method: str) -> list[Service]:
        return [one for one in catalogue.following(method) if one.is_in_inventory(groups or catalogue.services)]

    return (
        _templates()
        .get_template(f"{operation}.yml.j2")
        .render(
            streamed=placed("stream") or catalogue.following("stream"),
            restored=[one for one in placed("restore") if not chosen or one.name in chosen],
            playbooks=PARTS.parent,
            **flags,
        )
    )


def _application_text(operation: str, catalogue: Catalogue, groups: Collection[str], chosen: Collection[str]) -> str:
    """Return the play of an operation on one application. Raises CatalogueError if no host runs it."""
    services = [catalogue.service(name) for name in chosen]
    if services and groups and not services[0].is_in_inventory(groups):
        reason, fix = "no host runs this application", "add it to the services of a pool"
        raise CatalogueError([Problem("the command line", "site_service", services[0].name, reason, fix)])
    return _templates().get_template("application.yml.j2").render(operation=operation, services=services)


def text(
    operation: str,
    catalogue: Catalogue,
    tags: Collection[str] = (),
    groups: Collection[str] = (),
    chosen: Collection[str] = (),
) -> str:
    """Return a playbook.

    tags: the tags on the command line. If all of them are services, the other services' plays are omitted, because
    Ansible validates the arguments of every role that it reads. A rotation includes all services regardless of tags.
    groups: the inventory's groups, if known. Ansible warns about a play for any other group.
    chosen: the services that `site_service` selects. Their plays run without a tag.

    :raises CatalogueError: a tag is not a service that supports the operation, so Ansible would do nothing and
        succeed. Or `never` would select every restore.
    """
    services = catalogue.plays(operation)
    supported = [service.name for service in services]
    unknown = [] if operation in ANY_TAG_OPERATIONS else [tag for tag in tags if tag not in {*supported, *SPECIAL_TAGS}]
    if unknown:
        reason = f"no service of this name supports {operation}"
        raise CatalogueError(
            [Problem("the command line", "--tags", tag, reason, nearest(tag, supported)) for tag in unknown]
        )
    if operation == "restore" and tags and not chosen:
        named = [tag for tag in tags if tag not in SPECIAL_TAGS]
        if "never" in tags and not named:
            reason, fix = "would restore every service", f"specify the service: {', '.join(sorted(supported))}"
            raise CatalogueError([Problem("the command line", "--tags", "never", reason, fix)])
        tags = named
    if operation in APPLICATION_OPERATIONS:
        return _application_text(operation, catalogue, groups, chosen)
    play = _templates().select_template([f"{operation}.yml.j2", "recorded.yml.j2"])
    known = catalogue.services.keys()
    included = known if operation == "rotate" else set(chosen) or selected_by_tags(catalogue, tags)
    services = [service for service in services if service.name in included]
    services = [one for one in services if one.is_in_inventory(groups or known)] or services
    following = [one for one in catalogue.plays("main") if operation == "upgrade" and included & set(one.follows)]
    return play.render(
        operation=operation,
        services=services,
        following=following,
        on_request=operation in EXPLICIT_OPERATIONS and not chosen,
    )
