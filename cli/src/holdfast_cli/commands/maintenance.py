# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands for planned work on running services."""

from __future__ import annotations

import click

from holdfast_cli import parsing
from holdfast_cli.operation import Operation, perform
from holdfast_cli.options import Options
from holdfast_cli.parsing import SiteCommand
from holdfast_cli.playbook import Value

zone_option = click.option("--zone", metavar="ZONE", help="The hosts of this zone.")
host_option = click.option("--host", metavar="HOST", help="This host.")
hosts_option = click.option("--host", "hosts", metavar="HOST", multiple=True, help="This host. Can be repeated.")
service_option = click.option(
    "--service", metavar="SERVICE", shell_complete=parsing.complete_service, help="This service."
)
duration_option = click.option("--for", "duration", metavar="DURATION", help="How long to silence alerts. Default: 1h.")


def _refuse_empty(zone: str | None, hosts: tuple[str, ...]) -> None:
    """An unset shell variable must not widen the selection to all hosts."""
    if "" in (zone, *hosts):
        raise click.UsageError("--zone and --host cannot be empty.")


@click.command(
    cls=SiteCommand,
    epilog="""holdfast reboot --needed
    holdfast reboot --zone b
    holdfast reboot --host db1 --host db2 --yes""",
)
@click.option("--all", "everything", is_flag=True, help="Every host.")
@zone_option
@hosts_option
@click.option("--needed", is_flag=True, help="Only hosts that need a reboot.")
@click.option("--timeout", type=click.IntRange(min=1), metavar="SECONDS", help="How long to wait for each host.")
def reboot(
    options: Options, *, everything: bool, zone: str | None, hosts: tuple[str, ...], needed: bool, timeout: int | None
) -> None:
    """Reboot hosts one at a time, without downtime."""
    _refuse_empty(zone, hosts)
    selections = sum(map(bool, (everything, zone, hosts)))
    if selections > 1 or not (selections or needed):
        raise click.UsageError("Select hosts with one of --all, --zone and --host, or with --needed.")
    variables: dict[str, Value] = {
        "reboot_all": everything,
        "reboot_zone": zone,
        "reboot_host": ",".join(hosts),
        "reboot_needed": needed,
        "reboot_timeout": timeout,
    }
    perform(options, Operation("reboot", variables, planned=True))


@click.command(cls=SiteCommand, epilog="holdfast restart postgresql\nholdfast restart redis --zone b")
@parsing.service
@zone_option
@hosts_option
def restart(options: Options, service: str, zone: str | None, hosts: tuple[str, ...]) -> None:
    """Restart a service, one member at a time."""
    _refuse_empty(zone, hosts)
    variables = {"site_service": service, "restart_zone": zone, "restart_host": ",".join(hosts)}
    perform(options, Operation("restart", variables, planned=True))


@click.command(cls=SiteCommand, epilog="holdfast switchover postgresql --to db2")
@parsing.service
@click.option("--to", metavar="HOST", help="The new leader. Default: a healthy replica.")
def switchover(options: Options, service: str, to: str | None) -> None:
    """Move the leader of a service to another member."""
    perform(options, Operation("switchover", {"site_service": service, "switchover_to": to}, planned=True))


@click.command(cls=SiteCommand, epilog="holdfast drain --zone b --for 2h")
@zone_option
@host_option
@duration_option
def drain(options: Options, zone: str | None, host: str | None, duration: str | None) -> None:
    """Drain Kubernetes nodes and silence their alerts."""
    nodes = " and ".join(filter(None, (zone and f"zone {zone}", host and f"host {host}")))
    if not nodes and not options.raw:
        raise click.UsageError("Select nodes with --zone or --host.")
    effect = f"Evict all pods from {nodes}, and silence the alerts of these nodes for {duration or '1h'}."
    variables = {"drain_zone": zone, "drain_host": host, "drain_for": duration, "drain_state": "drained"}
    perform(options, Operation("drain", variables, [effect]))


@click.command(cls=SiteCommand, epilog="holdfast undrain --zone b")
@zone_option
@host_option
def undrain(options: Options, zone: str | None, host: str | None) -> None:
    """Let drained nodes run pods again."""
    perform(options, Operation("drain", {"drain_zone": zone, "drain_host": host, "drain_state": "released"}))


@click.command(cls=SiteCommand, epilog="holdfast silence --host db1 --for 2h --why 'new disks'")
@host_option
@zone_option
@service_option
@click.option("--for", metavar="DURATION", help="How long. Default: 1h.")
@click.option("--why", help="The reason that others see.")
def silence(options: Options, **given: str | None) -> None:
    """Silence the alerts of a host, zone or service."""
    perform(options, Operation("silence", {f"silence_{name}": value for name, value in given.items()}))


@click.command(cls=SiteCommand, epilog="holdfast unsilence --host db1")
@host_option
@zone_option
@service_option
def unsilence(options: Options, **given: str | None) -> None:
    """End a silence."""
    variables = {f"silence_{name}": value for name, value in given.items()}
    perform(options, Operation("silence", variables | {"silence_state": "absent"}))


COMMANDS = (reboot, restart, switchover, drain, undrain, silence, unsilence)
