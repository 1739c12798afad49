# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command that creates a site directory."""

from __future__ import annotations

import getpass
import re
import shlex
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar

import click

from holdfast_cli import prompts
from holdfast_cli.errors import USAGE, CommandError
from holdfast_cli.parsing import Command

if TYPE_CHECKING:
    from holdfast_cli.blueprint import Blueprint

T = TypeVar("T")
REQUIRED = ("domain", "admin", "services", "host")


def _words(text: str) -> list[str]:
    return text.replace(",", " ").split()


def _name(text: str) -> str:
    if not re.fullmatch(r"[a-z][a-z0-9-]*", text):
        raise CommandError(f"--name {text}: use lower-case letters, digits and -, and begin with a letter", USAGE)
    return text


def _user(text: str) -> str:
    if text == "root":
        raise CommandError("--user root: deployment turns off SSH for root. Name a user who may use sudo", USAGE)
    if not re.fullmatch(r"[A-Za-z_][\w.-]*", text):
        raise CommandError(f"--user {text}: not a user name", USAGE)
    return text


def _default_key() -> str | None:
    keys = (f"~/.ssh/id_{kind}.pub" for kind in ("ed25519", "ecdsa", "rsa"))
    return next((key for key in keys if Path(key).expanduser().is_file()), None)


def _collect(directory: Path, flags: dict[str, Any]) -> Blueprint:
    """Take each answer from its flag. If a required one is missing, ask for all that are not given."""
    from holdfast_cli import blueprint  # noqa: PLC0415 - imports YAML, which other commands do not need

    default_key = _default_key()
    missing = [f"--{name}" for name in REQUIRED if not flags[name]]
    missing += [] if flags["ssh_key"] or default_key else ["--ssh-key"]
    if missing and not prompts.interactive():
        raise CommandError(f"there is no terminal to ask questions on. Pass {', '.join(missing)}", USAGE)

    def answer(flag: str, question: str, parse: Callable[[str], T], default: str | None = None) -> T:
        given = " ".join(flags[flag]) if isinstance(flags[flag], tuple) else flags[flag]
        if given or not missing:
            return parse(given or default or "")
        while True:
            try:
                return parse(click.prompt(question, default=default, show_default=bool(default)).strip())
            except CommandError as error:
                click.echo(f"  {error}", err=True)

    def hosts(text: str) -> list[blueprint.Host]:
        return [blueprint.Host.parse(word) for word in _words(text)]

    name = answer("name", "Site name", _name, directory.resolve().name)
    domain = answer("domain", "DNS domain of the hosts", str)
    user = answer("user", "Your SSH user on the hosts, with sudo", _user, getpass.getuser())
    keys = answer("ssh_key", "Your SSH public key file", blueprint.public_keys, default_key)
    admin = answer("admin", "Your address or network, as the hosts see it (all others lose SSH access)", _words)
    chosen = answer("services", "Services, such as postgresql,redis", _words)
    members = answer("host", "Hosts, as NAME:ZONE:ADDRESS with spaces between them", hosts)
    stores = answer("backup_host", "Backup hosts, in the same form (empty for none)", hosts, "")
    quota = answer("backup_quota", "Backup space for each service", str, "5G") if stores else ""
    services = blueprint.with_dependencies(chosen)
    if added := [service for service in services if service not in chosen]:
        click.echo(f"Adding {', '.join(added)}, which the chosen services need.")
    given = flags["vault_password_file"]
    vault = str(Path(given).expanduser().absolute()) if given else f"~/.{name}-vault-password"
    return blueprint.Blueprint(name, domain, user, keys, admin, services, members, stores, quota, vault)


def _next_steps(directory: Path) -> Sequence[str]:
    steps = [
        "holdfast assess -K    # what a deployment would replace; -K asks for the sudo password",
        "holdfast deploy -K",
        "holdfast status",
    ]
    return steps if directory.resolve() == Path.cwd() else [f"cd {shlex.quote(str(directory))}", *steps]


@click.command(
    cls=Command,
    epilog="""holdfast init north
    holdfast init north --domain north.example.org --user ada \\
      --ssh-key ~/.ssh/id_ed25519.pub --admin 198.51.100.20 --services redis \\
      --host db1:a:192.0.2.11 --host db2:b:192.0.2.12 --host db3:c:192.0.2.13 \\
      --backup-host store1:a:192.0.2.21 --backup-host store2:b:192.0.2.22""",
)
@click.argument("directory", default=".", type=click.Path(file_okay=False, path_type=Path))
@click.option("--name", metavar="NAME", help="The site's name. Default: the directory's.")
@click.option("--domain", metavar="DOMAIN", help="The DNS domain of the hosts.")
@click.option("--user", metavar="USER", help="Your SSH user, with sudo. Default: your user here.")
@click.option("--ssh-key", metavar="FILE", help="Your public key. Default: ~/.ssh/id_*.pub.")
@click.option("--admin", metavar="ADDRESS", multiple=True, help="An address or network that may use SSH.")
@click.option("--services", metavar="NAMES", multiple=True, help="Services, such as postgresql,redis.")
@click.option("--host", metavar="NAME:ZONE:ADDRESS", multiple=True, help="A host for the services.")
@click.option("--backup-host", metavar="NAME:ZONE:ADDRESS", multiple=True, help="A host that stores backups.")
@click.option("--backup-quota", metavar="SIZE", help="Backup space for each service. Default: 5G.")
@click.option("--vault-password-file", metavar="FILE", help="Default: ~/.NAME-vault-password.")
def init(directory: Path, **flags: Any) -> None:
    """Create a site directory.

    On a terminal it asks for what the options leave open. --admin, --host and --backup-host can be repeated. No file
    is overwritten, and no host is contacted.
    """
    from holdfast_cli import scaffold  # noqa: PLC0415 - imports YAML, which other commands do not need

    scaffold.refuse_existing(directory, ["ansible.cfg"])
    site = _collect(directory, flags)
    fresh, warnings = scaffold.create(directory, site)
    for warning in warnings:
        click.echo(f"warning: {warning}", err=True)
    lines = [
        f"Created the site {site.name} in {directory.resolve()}:",
        *(f"  {name}" for name in (*site.files(), ".gitignore")),
        "",
        f"{'Created the' if fresh else 'Using the existing'} vault password {site.vault_password_file}.",
        "Save it in your password manager: without it the site's secrets are lost.",
        "",
        "Log in to each host once with ssh to accept its host key. Then:",
        *(f"  {step}" for step in _next_steps(directory)),
    ]
    click.echo("\n".join(lines))
