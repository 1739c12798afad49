# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that make, list, restore and test backups, and that operate a standby site."""

from __future__ import annotations

from dataclasses import replace

import click

from holdfast_cli import parsing
from holdfast_cli.commands.reports import report
from holdfast_cli.operation import Operation, perform
from holdfast_cli.options import Options
from holdfast_cli.parsing import Group, SiteCommand
from holdfast_cli.playbook import Value
from holdfast_cli.results import Format

backup = Group(
    "backup",
    default="create",
    help="Make a backup now, or list backups.",
    subcommand_metavar="[SERVICE] | list [SERVICE] | rollback",
    epilog="holdfast backup\nholdfast backup postgresql\nholdfast backup list",
)


@backup.command(epilog="holdfast backup postgresql")
@parsing.optional_service
def create(options: Options, service: str | None) -> None:
    """Back up one service, or all (the default command).

    Neo4j stops during its backup.
    """
    perform(options, Operation("backup", {"site_service": service}))


@backup.command("list", epilog="holdfast backup list postgresql --json")
@parsing.optional_service
@parsing.as_json
@parsing.query
def list_backups(options: Options, service: str | None, as_json: bool, query: str | None) -> None:
    """List backups and the window that can be restored."""
    perform(options, report("backup_list", {"site_service": service}, Format(as_json, query)))


@backup.command(epilog="holdfast backup rollback --to '2026-11-21 14:00:00+00:00'")
@click.option("--to", metavar="TIME", required=True, callback=parsing.not_empty, help="A time before the damage.")
def rollback(options: Options, to: str) -> None:
    """Recover deleted or overwritten off-site backups."""
    effects = [
        f"Return the site's objects in the off-site bucket to their state at {to}.",
        "Newer backups are hidden, not removed: a rollback to a later time shows them again.",
    ]
    perform(options, Operation("backup_rollback", {"backup_rollback_time": to}, effects))


@click.command(
    cls=SiteCommand,
    epilog="""holdfast restore redis
    holdfast restore --all
    holdfast restore postgresql --to '2026-11-21 14:03:00+00:00'""",
)
@parsing.optional_service
@click.option("--all", "everything", is_flag=True, help="Rebuild the whole site on empty hosts.")
@click.option("--to", metavar="TIME", callback=parsing.not_empty, help="The point in time. Default: the latest.")
@click.option("--failed-at", metavar="TIME", help="With --all: when the site was lost. RTO and RPO count from then.")
def restore(options: Options, *, service: str | None, everything: bool, to: str | None, failed_at: str | None) -> None:
    """Restore a service, or the whole site, from backups."""
    if everything and service is None:
        times: dict[str, Value] = {"site_restore_time": to, "site_restore_failed_at": failed_at}
        perform(options, Operation("restore_site", times, planned=True, prepares=True, result=Format()))
    if everything or failed_at or not service:
        raise click.UsageError("Name a SERVICE, or use --all. --failed-at needs --all.")
    variables: dict[str, Value] = {"site_service": service}
    variables |= {f"{name.strip()}_restore_time": to for name in service.split(",")}
    target = f"its state at {to}" if to else "its latest backup, or the target that its restore variables set"
    effects = [f"Restore {service} to {target}.", "The service is down meanwhile. Data written after that is lost."]
    perform(options, Operation("restore", variables, effects))


@click.command(cls=SiteCommand, epilog="holdfast drill postgresql\nholdfast drill --all")
@parsing.optional_service
@click.option("--all", "everything", is_flag=True, help="Every service; continues after a failed drill.")
def drill(options: Options, service: str | None, *, everything: bool) -> None:
    """Test a restore without touching the service."""
    if bool(service) == everything:
        raise click.UsageError("specify either a service or --all")
    perform(options, Operation("drill", {"site_service": service or "all"}))


@click.command(cls=SiteCommand, epilog="holdfast failover --to south --planned\nholdfast failover --to south")
@click.option("--to", metavar="SITE", required=True, callback=parsing.not_empty, help="The site, as for --site.")
@click.option("--planned", is_flag=True, help="Both sites are up: stop the other one first, and lose no write.")
@click.option("--fenced", is_flag=True, help="You have turned the other site off: do not wait for it to stop.")
def failover(options: Options, to: str, *, planned: bool, fenced: bool) -> None:
    """Make the standby site the active one."""
    if planned and fenced:
        raise click.UsageError("--planned needs the other site, so it excludes --fenced.")
    variables: dict[str, Value] = {"failover_planned": planned, "failover_fenced": fenced}
    perform(replace(options, site=to), Operation("failover", variables, planned=True, urgent=True, result=Format()))


@click.command(cls=SiteCommand, epilog="holdfast refresh\nholdfast refresh redis")
@parsing.optional_service
def refresh(options: Options, service: str | None) -> None:
    """On a standby, restore the active site's latest backups.

    Covers the services that do not stream. On the active site, it does nothing.
    """
    perform(options, Operation("refresh", {"site_service": service}))


COMMANDS = (backup, restore, drill, failover, refresh)
