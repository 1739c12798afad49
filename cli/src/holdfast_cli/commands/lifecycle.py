# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that deploy, upgrade and remove services."""

from __future__ import annotations

from dataclasses import replace

import click

from holdfast_cli import parsing
from holdfast_cli.operation import Operation, perform
from holdfast_cli.options import Options
from holdfast_cli.parsing import SiteCommand
from holdfast_cli.playbook import Value


@click.command(
    cls=SiteCommand,
    epilog="""holdfast deploy -K
    holdfast deploy redis --limit db1
    holdfast deploy --check --diff""",
)
@parsing.optional_service
def deploy(options: Options, service: str | None) -> None:
    """Deploy the site, or apply changes to it."""
    perform(options, Operation("site", {"site_service": service}))


@click.command(cls=SiteCommand, epilog="holdfast check postgresql")
@parsing.optional_service
def check(options: Options, service: str | None) -> None:
    """Show what deploy would change (--check --diff)."""
    options = replace(options, ansible=("--check", "--diff", *options.ansible))
    perform(options, Operation("site", {"site_service": service}))


@click.command(
    cls=SiteCommand,
    epilog="""holdfast upgrade postgresql
    holdfast upgrade postgresql --to 18
    holdfast upgrade postgresql --rollback""",
)
@parsing.service
@click.option("--to", type=click.IntRange(min=1), metavar="VERSION", help="Upgrade PostgreSQL to this major version.")
@click.option("--preflight", is_flag=True, help="With --to: only install the packages and run all checks.")
@click.option("--rollback", is_flag=True, help="Roll back PostgreSQL's latest major upgrade.")
def upgrade(options: Options, service: str, to: int | None, preflight: bool, rollback: bool) -> None:
    """Upgrade a service, one member at a time."""
    if (to or rollback) and service != "postgresql":
        raise click.UsageError("--to and --rollback work only with the service postgresql.")
    if to and rollback:
        raise click.UsageError("Use only one of --to and --rollback.")
    if preflight and not to:
        raise click.UsageError("--preflight needs --to.")
    effect = (
        f"Upgrade {service} and restart its members one at a time. "
        "Clients may have to reconnect, and a service with a single member is down meanwhile."
    )
    if preflight:
        effect = f"Install the packages of PostgreSQL {to} and check the upgrade. No member is stopped."
    elif to:
        effect = f"Upgrade to PostgreSQL {to}. The whole cluster is down while its data is copied."
    elif rollback:
        effect = "Return PostgreSQL to its version and data from before the major upgrade. It is down meanwhile."
    variables: dict[str, Value] = {"site_service": service, "postgresql_upgrade_preflight": preflight}
    if "postgresql" in service:
        # Unlike None and False, 0 is passed on, and overrides a request that was left in the inventory.
        variables |= {"postgresql_upgrade_to": to or 0, "postgresql_upgrade_rollback": rollback or 0}
    perform(options, Operation("upgrade", variables, [effect]))


@click.command(cls=SiteCommand, epilog="holdfast remove db2\nholdfast remove db2 --service redis")
@click.argument("host", callback=parsing.not_empty)
@click.option(
    "--service",
    metavar="SERVICE",
    callback=parsing.not_empty,
    shell_complete=parsing.complete_service,
    help="Only from this service. Default: from all.",
)
def remove(options: Options, host: str, service: str | None) -> None:
    """Remove a host from its clusters, dead or alive."""
    effect = f"Remove {host} from {service or 'every service that it is a member of'}. Its data stays on its disks."
    perform(options, Operation("remove", {"site_service": service or "all", "remove_host": host}, [effect]))


@click.command(cls=SiteCommand, epilog="holdfast mirror\nholdfast mirror consul,collector")
@click.argument("names", required=False)
@click.option("--from", "source", metavar="release|build", help="Download releases (default), or build for a lab.")
@click.option("--list", "listing", is_flag=True, help="Only list origin, version and checksum.")
def mirror(options: Options, names: str | None, source: str | None, listing: bool) -> None:
    """Fetch the binaries that Debian does not package."""
    variables: dict[str, Value] = {"mirror_names": names, "mirror_source": source}
    variables["mirror_state"] = "listed" if listing else None
    perform(options, Operation("mirror", variables, read_only=listing, progress=not listing, needs_site=False))


@click.command(cls=SiteCommand, epilog="holdfast pin\nholdfast pin consul,jaeger\nholdfast pin --check")
@click.argument("names", required=False)
@click.option("--architecture", type=click.Choice(["amd64", "arm64"]), help="Only this architecture. Default: both.")
def pin(options: Options, names: str | None, architecture: str | None) -> None:
    """Record checksums and image digests in the site's lock file."""
    perform(options, Operation("pin", {"mirror_names": names, "mirror_architecture": architecture}))


COMMANDS = (deploy, check, upgrade, remove, mirror, pin)
