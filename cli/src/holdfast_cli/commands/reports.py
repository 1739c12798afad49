# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that only read."""

from __future__ import annotations

import sys
from dataclasses import replace
from pathlib import Path

import click

from holdfast_cli import errors, parsing, results
from holdfast_cli.errors import CommandError
from holdfast_cli.operation import Operation, execute, perform
from holdfast_cli.options import Options
from holdfast_cli.parsing import SiteCommand
from holdfast_cli.playbook import Value, has_option
from holdfast_cli.results import Format

STATES = {"healthy": 0, "degraded": 1, "down": 2}
#: With one fork per host, unreachable hosts time out together.
STATUS_FORKS = "50"


def report(playbook: str, variables: dict[str, Value], result: Format | None = None) -> Operation:
    """Describe a playbook that prints an answer and no progress."""
    return Operation(playbook, variables, read_only=True, progress=False, result=result)


@click.command(
    cls=SiteCommand,
    epilog="""holdfast status
    holdfast status postgresql --json
    holdfast status --query state""",
)
@parsing.optional_service
@click.option("--timeout", type=click.IntRange(min=1), metavar="SECONDS", help="How long to wait for a host.")
@parsing.as_json
@parsing.query
def status(options: Options, service: str | None, timeout: int | None, as_json: bool, query: str | None) -> None:
    """Show the health of every service on one screen.

    Exit code: 0 healthy, 1 degraded, 2 down, 3 unknown.
    """
    if not has_option(options.ansible, "--forks", "-f"):
        options = replace(options, ansible=("--forks", STATUS_FORKS, *options.ansible))
    variables: dict[str, Value] = {"site_service": service, "status_width": results.width(), "status_timeout": timeout}
    try:
        outcome = execute(options, report("status", variables, Format(as_json, query, colour=True)))
    except (CommandError, OSError) as error:
        code = error.code if isinstance(error, CommandError) else errors.ERROR
        raise CommandError(str(error), errors.STATUS_UNKNOWN if code == errors.ERROR else code) from None
    except (ValueError, LookupError, TypeError) as error:  # a crash would exit with 1, which means degraded
        raise CommandError(f"cannot get the status: {error!r}", errors.STATUS_UNKNOWN) from None
    if outcome.code == errors.USAGE:
        sys.exit(errors.USAGE)
    sys.exit(STATES.get((outcome.result or {}).get("state", ""), errors.STATUS_UNKNOWN))


@click.command(cls=SiteCommand, epilog="holdfast verify\nholdfast verify postgresql,redis")
@parsing.optional_service
@parsing.as_json
@parsing.query
def verify(options: Options, service: str | None, as_json: bool, query: str | None) -> None:
    """Test in depth that every service works."""
    variables: dict[str, Value] = {"site_service": service, "status_width": results.width()}
    perform(options, Operation("verify", variables, read_only=True, result=Format(as_json, query, colour=True)))


@click.command(cls=SiteCommand, epilog="holdfast assess -K")
def assess(options: Options) -> None:
    """Report what a first deployment would replace."""
    perform(options, report("assess", {}))


@click.command(
    cls=SiteCommand,
    epilog="""holdfast connect postgresql
    holdfast connect postgresql --user app_rw --show-password --json""",
)
@parsing.service
@click.option("--user", metavar="NAME", help="The service's user. For the SSH user, use -u.")
@click.option("--show-password", is_flag=True, help="Include the password.")
@parsing.as_json
@parsing.query
def connect(
    options: Options, *, service: str, user: str | None, show_password: bool, as_json: bool, query: str | None
) -> None:
    """Print the connection settings for a client."""
    variables: dict[str, Value] = {"site_service": service, "connect_user": user}
    perform(options, report("connect", variables | {"connect_show_password": show_password}, Format(as_json, query)))


@click.command(
    cls=SiteCommand,
    epilog="""holdfast logs postgresql --since 2h --level error
    holdfast logs --host db1 --text 'no space left'""",
)
@parsing.optional_service
@click.option("--host", metavar="HOST", help="Only this host.")
@click.option("--zone", metavar="ZONE", help="Only this zone.")
@click.option("--level", metavar="LEVEL", help="Only this severity and higher, such as error.")
@click.option("--since", metavar="DURATION", help="How far back. Default: 1h.")
@click.option("--last", metavar="N", help="At most this many lines. Default: 200.")
@click.option("--request", metavar="ID", help="Only this request.")
@click.option("--text", help="Only lines that contain this text.")
def logs(options: Options, **filters: str | None) -> None:
    """Search the logs of all hosts."""
    perform(options, report("logs", {f"logs_{name}": value for name, value in filters.items()}))


@click.command(cls=SiteCommand, epilog="holdfast evidence --last 50")
@click.option("--last", type=click.IntRange(min=0), metavar="N", help="How many operations. Default: 20.")
def evidence(options: Options, last: int | None) -> None:
    """Show and verify the audit log."""
    perform(options, report("evidence", {"evidence_last": last}))


@click.command(cls=SiteCommand, epilog="holdfast dashboards --hours 24")
@click.option("--hours", metavar="N", help="How many hours. Default: 6.")
@click.option("--output", metavar="FILE", help="Where to write the page. Default: dashboards.html.")
def dashboards(options: Options, hours: str | None, output: str | None) -> None:
    """Write recent metrics as charts to an HTML page."""
    file = str(Path(output).absolute()) if output else None
    perform(options, report("dashboards", {"dashboards_hours": hours, "dashboards_file": file}))


@click.command("report", cls=SiteCommand, epilog="holdfast report --output north.html")
@click.option("--output", metavar="FILE", help="Where to write the page. Default: report.html.")
def recovery_report(options: Options, output: str | None) -> None:
    """Write a disaster recovery report as an HTML page."""
    perform(options, report("report", {"report_file": str(Path(output).absolute()) if output else None}))


COMMANDS = (status, verify, assess, connect, logs, evidence, dashboards, recovery_report)
