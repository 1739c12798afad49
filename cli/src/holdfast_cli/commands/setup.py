# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that help with writing a site, and with the shell."""

from __future__ import annotations

import click
from click.shell_completion import BashComplete, FishComplete, ZshComplete

from holdfast_cli import installation, sites, validation
from holdfast_cli.operation import replace_process
from holdfast_cli.options import Options
from holdfast_cli.parsing import Command, SiteCommand
from holdfast_cli.playbook import shell_line
from holdfast_cli.text import count

SHELLS = {"bash": BashComplete, "zsh": ZshComplete, "fish": FishComplete}


@click.command(cls=SiteCommand, epilog="holdfast validate\nholdfast validate --site south")
def validate(options: Options) -> None:
    """Check the site's files without contacting a host.

    This runs ansible-inventory, so only its options apply.
    """
    site = sites.find(options.site, options.inventories)
    argv = validation.command(site, options.ansible)
    if options.show_command:
        click.echo(shell_line(argv, site.environment()))
        return
    if options.raw:
        replace_process(argv, site.environment())
    findings = validation.validate(site, options.ansible)
    for warning in findings.warnings:
        click.echo(f"{click.style('warning:', fg='yellow')} {warning}", err=True)
    click.echo(f"{site.label()} is valid: {count(len(findings.hosts), 'host')}")


@click.command(cls=Command, epilog="holdfast schema > .schemas/site.json")
def schema() -> None:
    """Print the JSON Schema of site.yml, for editors."""
    click.echo(installation.site_schema(), nl=False)


@click.command(cls=Command, epilog="""eval "$(holdfast completion bash)"    # in ~/.bashrc""")
@click.argument("shell", type=click.Choice(list(SHELLS)))
@click.pass_context
def completion(ctx: click.Context, shell: str) -> None:
    """Print the completion script for a shell."""
    click.echo(SHELLS[shell](ctx.find_root().command, {}, "holdfast", "_HOLDFAST_COMPLETE").source())


COMMANDS = (validate, schema, completion)
