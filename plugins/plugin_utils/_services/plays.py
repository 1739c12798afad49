# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plays of a verb: the text of one, in `playbooks/parts/`, for each service that has the verb."""

from __future__ import annotations

from collections.abc import Collection, Set
from pathlib import Path

from jinja2 import Environment, FileSystemLoader, StrictUndefined

from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, CatalogueError
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import Problem, nearest

#: What tags mean to Ansible itself, and verbs for which they may be those of any task.
SPECIAL, ANY = frozenset({"all", "always", "never", "tagged", "untagged"}), frozenset({"main", "verify", "rotate"})
#: Verbs that run only for the services that `--tags` names.
NAMED = frozenset({"drill", "remove", "restore", "upgrade"})
PARTS = Path(__file__).resolve().parents[3] / "playbooks/parts"
#: The services that this run's `site` playbooks deploy. Filled while playbooks are read, before Ansible forks.
DEPLOYED: set[str] = set()


def selected(value: object, catalogue: Catalogue, verb: str = "main") -> list[str]:
    """Return the services that a value of `site_service` names: a list, or names with commas. `all` is every one.

    :raises CatalogueError: a name is no service with the verb, or the value would restore every service.
    """
    words = value if isinstance(value, list | tuple) else str(value or "").split(",")
    names = [name for word in words if (name := str(word).strip())]
    able = [service.name for service in catalogue.plays(verb)] if verb not in ANY else list(catalogue.services)
    if names == ["all"] and verb != "restore":
        return able
    reason = "unknown service" if verb in ANY else f"no service of this name supports {verb}"
    if wrong := [name for name in names if name not in able]:
        raise CatalogueError(
            [Problem("the command line", "site_service", one, reason, nearest(one, able)) for one in wrong]
        )
    return names


def asked(catalogue: Catalogue, tags: Collection[str]) -> Set[str]:
    """Return the services that a command line with these tags is about: all, unless every tag is one."""
    known = catalogue.services.keys()
    return set(tags) if tags and known >= set(tags) else known


def text(
    verb: str,
    catalogue: Catalogue,
    tags: Collection[str] = (),
    groups: Collection[str] = (),
    chosen: Collection[str] = (),
) -> str:
    """Return a playbook.

    tags: what the command line asks for. When all of them are services, the others' plays are left out: Ansible checks
    the arguments of every role that it reads. A rotation goes through all services whatever the tags.
    groups: those of the inventory, where they are known; Ansible warns of a play for another one.
    chosen: the services that `site_service` selects. Their plays run without being named by a tag.

    :raises CatalogueError: a tag names no service that has the verb. Ansible would do nothing, and be content.
        Or `never` would select every restore.
    """
    services = catalogue.plays(verb)
    able = [service.name for service in services]
    wrong = [] if verb in ANY else [tag for tag in tags if tag not in {*able, *SPECIAL}]
    if wrong:
        reason = f"no service that has the verb {verb}"
        raise CatalogueError([Problem("the command line", "--tags", tag, reason, nearest(tag, able)) for tag in wrong])
    if verb == "restore" and tags and not chosen:
        named = [tag for tag in tags if tag not in SPECIAL]
        if "never" in tags and not named:
            reason, fix = "would restore every service", f"name the service: {', '.join(sorted(able))}"
            raise CatalogueError([Problem("the command line", "--tags", "never", reason, fix)])
        tags = named
    loader = FileSystemLoader(PARTS)
    jinja = Environment(loader=loader, undefined=StrictUndefined, trim_blocks=True)  # noqa: S701 - YAML, no HTML
    play = jinja.select_template([f"{verb}.yml.j2", "recorded.yml.j2"])
    known = catalogue.services.keys()
    wanted = known if verb == "rotate" else set(chosen) or asked(catalogue, tags)
    services = [service for service in services if service.name in wanted]
    services = [one for one in services if one.concerns(groups or known)] or services
    following = [one for one in catalogue.plays("main") if verb == "upgrade" and wanted & set(one.follows)]
    return play.render(verb=verb, services=services, following=following, on_request=verb in NAMED and not chosen)
