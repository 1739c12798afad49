# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The entry point: assembles the commands, and turns errors into messages and exit codes."""

from __future__ import annotations

import os
import signal
import sys
from typing import NoReturn

import click

from holdfast_cli import errors, installation
from holdfast_cli.commands import applications, backups, credentials, init, lab, lifecycle, maintenance, reports, setup
from holdfast_cli.parsing import Group

SECTIONS: dict[str, tuple[click.Command, ...]] = {
    "Set up": (init.init, *setup.COMMANDS),
    "Deploy": lifecycle.COMMANDS,
    "Applications": applications.COMMANDS,
    "Inspect": reports.COMMANDS,
    "Maintain": maintenance.COMMANDS,
    "Backups and recovery": backups.COMMANDS,
    "Secrets and access": credentials.COMMANDS,
    "Development": (lab.lab,) if installation.checkout() else (),
}


class Root(Group):
    """The top level, whose help lists the commands by topic."""

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:  # noqa: ARG002
        for title, commands in SECTIONS.items():
            if commands:
                with formatter.section(title):
                    formatter.write_dl([(f"{one.name:<10}", one.get_short_help_str(64)) for one in commands])


def _print_version(ctx: click.Context, _parameter: click.Parameter, wanted: bool) -> None:
    if wanted and not ctx.resilient_parsing:
        from importlib import metadata  # noqa: PLC0415 - slow to import

        version = "from a checkout" if installation.checkout() else metadata.version("holdfast")
        click.echo(f"holdfast {version}\nansible-core {metadata.version('ansible-core')}")
        click.echo(f"collection {installation.collection()}")
        ctx.exit()


@click.group(
    "holdfast",
    cls=Root,
    commands=[command for commands in SECTIONS.values() for command in commands],
    context_settings={"help_option_names": ["-h", "--help"]},
    epilog="""holdfast init north && cd north
    holdfast deploy -K
    holdfast status
    holdfast --site south restore postgresql --show-command""",
)
@click.option(
    "--version", is_flag=True, is_eager=True, expose_value=False, callback=_print_version, help="Show the version."
)
def holdfast() -> None:
    """Deploy and operate a Holdfast site.

    Each operation runs one Ansible playbook on the site of the current directory. `holdfast COMMAND --help` has
    options and examples.

    Exit codes: 0 success, 1 could not run, 2 a task failed, 4 a host was unreachable, 64 usage error, 77 not
    confirmed, 130 interrupted. `status` has its own.
    """
    if os.environ.get("NO_COLOR") or os.environ.get("TERM") == "dumb":
        click.get_current_context().color = False


def main() -> NoReturn:
    """Run the command line."""
    try:
        sys.exit(holdfast.main(prog_name="holdfast", standalone_mode=False))
    except click.ClickException as error:
        error.show()
        sys.exit(errors.USAGE)
    except click.Abort:
        sys.exit(errors.SIGNAL_BASE + signal.SIGINT)
    except (errors.CommandError, OSError) as error:
        click.echo(f"{click.style('error:', fg='red', bold=True)} {error}", err=True)
        sys.exit(error.code if isinstance(error, errors.CommandError) else errors.ERROR)
