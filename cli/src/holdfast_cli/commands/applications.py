# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that release applications."""

from __future__ import annotations

from pathlib import Path

import click

from holdfast_cli import parsing
from holdfast_cli.commands.reports import report
from holdfast_cli.operation import Operation, perform
from holdfast_cli.options import Options
from holdfast_cli.parsing import SiteCommand
from holdfast_cli.playbook import Value
from holdfast_cli.results import Format

application = click.argument("app", callback=parsing.not_empty)


@click.command(
    cls=SiteCommand,
    epilog="""holdfast release shop 1.4.0
    holdfast release shop 1.4.0 --strategy canary
    holdfast release shop 1.4.0 --artifact dist/shop.tar.gz --check""",
)
@application
@click.argument("version", callback=parsing.not_empty)
@click.option("--strategy", type=click.Choice(["rolling", "blue-green", "canary"]), help="Default: the declared one.")
@click.option("--sha256", metavar="CHECKSUM", callback=parsing.not_empty, help="Default: from <artifact>.sha256.")
@click.option("--artifact", metavar="URL|PATH", callback=parsing.not_empty, help="Default: the declared one.")
@click.option("--migration", type=click.Choice(["rerun", "skip"]), help="What to do after an interrupted migration.")
def release(options: Options, app: str, artifact: str | None, **given: str | None) -> None:
    """Release a version of an application."""
    if artifact and "://" not in artifact:
        artifact = str(Path(artifact).absolute())
    variables: dict[str, Value] = {f"release_{name}": value for name, value in given.items()}
    perform(options, Operation("release", variables | {"site_service": app, "release_artifact": artifact}))


@click.command(cls=SiteCommand, epilog="holdfast rollback shop")
@application
def rollback(options: Options, app: str) -> None:
    """Return an application to its previous version."""
    perform(options, Operation("rollback", {"site_service": app}))


@click.command(cls=SiteCommand, epilog="holdfast releases shop\nholdfast releases shop --query current")
@application
@parsing.as_json
@parsing.query
def releases(options: Options, app: str, as_json: bool, query: str | None) -> None:
    """List the releases of an application."""
    perform(options, report("releases", {"site_service": app}, Format(as_json, query)))


COMMANDS = (release, rollback, releases)
