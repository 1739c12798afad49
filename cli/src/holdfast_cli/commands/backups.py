# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that make, list, restore and test backups."""

from __future__ import annotations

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
    subcommand_metavar="[SERVICE] | list [SERVICE]",
    epilog="holdfast backup\nholdfast backup postgresql\nholdfast backup list",
)


@backup.command(epilog="holdfast backup postgresql")
@parsing.optional_service
def create(options: Options, service: str | None) -> None:
    """Back up one service, or all (the default command)."""
    perform(options, Operation("backup", {"site_service": service}))


@backup.command("list", epilog="holdfast backup list postgresql --json")
@parsing.optional_service
@parsing.as_json
@parsing.query
def list_backups(options: Options, service: str | None, as_json: bool, query: str | None) -> None:
    """List backups and the window that can be restored."""
    perform(options, report("backup_list", {"site_service": service}, Format(as_json, query)))


@click.command(
    cls=SiteCommand,
    epilog="""holdfast restore redis
    holdfast restore postgresql --to '2026-11-21 14:03:00+00:00'""",
)
@parsing.service
@click.option("--to", metavar="TIME", callback=parsing.not_empty, help="The point in time. Default: the latest.")
def restore(options: Options, service: str, to: str | None) -> None:
    """Restore a service from its backups."""
    variables: dict[str, Value] = {"site_service": service}
    variables |= {f"{name.strip()}_restore_time": to for name in service.split(",")}
    target = f"its state at {to}" if to else "its latest backup, or the target that its restore variables set"
    effects = [f"Restore {service} to {target}.", "The service is down meanwhile. Data written after that is lost."]
    perform(options, Operation("restore", variables, effects))


@click.command(cls=SiteCommand, epilog="holdfast drill postgresql")
@parsing.service
def drill(options: Options, service: str) -> None:
    """Test a restore without touching the service."""
    perform(options, Operation("drill", {"site_service": service}))


COMMANDS = (backup, restore, drill)
