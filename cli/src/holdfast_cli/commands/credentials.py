# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands for secrets and access."""

from __future__ import annotations

from pathlib import Path

import click

from holdfast_cli import parsing
from holdfast_cli.commands.reports import report
from holdfast_cli.operation import Operation, perform
from holdfast_cli.options import Options
from holdfast_cli.parsing import Group, SiteCommand
from holdfast_cli.playbook import Value

secrets = Group(
    "secrets",
    default="list",
    help="List, import or move the site's secrets.",
    subcommand_metavar="[COMMAND]",
    epilog="holdfast secrets\nholdfast secrets import old.yml\nholdfast secrets move kv",
)
replace_option = click.option("--replace", is_flag=True, help="Overwrite secrets that have another value.")


@secrets.command("list", epilog="holdfast secrets")
def list_secrets(options: Options) -> None:
    """List names, ages and rotations (the default command)."""
    perform(options, report("secrets", {}))


@secrets.command("import", epilog="holdfast secrets import old.yml")
@click.argument("file", type=click.Path(readable=False), callback=parsing.not_empty)
@replace_option
def import_secrets(options: Options, file: str, replace: bool) -> None:
    """Import values that are already in use."""
    path = str(Path(file).absolute())
    effect = f"Import the secrets in {path}." + (" Existing values are overwritten." if replace else "")
    variables: dict[str, Value] = {"secrets_import_file": path, "secrets_import_replace": replace}
    perform(options, Operation("secrets_import", variables, [effect]))


@secrets.command(epilog="holdfast secrets move kv")
@click.argument("backend", metavar="kv|files", callback=parsing.not_empty)
@replace_option
@click.option("--remove", is_flag=True, help="Then delete the secrets from the old backend.")
def move(options: Options, backend: str, replace: bool, remove: bool) -> None:
    """Copy all secrets to another backend."""
    effects = [f"Copy all secrets to the backend {backend}, and read them back."]
    effects += ["Existing values there are overwritten."] if replace else []
    effects += ["Then delete them from the old backend."] if remove else []
    variables: dict[str, Value] = {"secrets_move_to": backend, "secrets_move_replace": replace}
    perform(options, Operation("secrets_move", variables | {"secrets_move_remove": remove}, effects))


@click.command(
    cls=SiteCommand,
    epilog="""holdfast rotate postgresql/app_rw
    holdfast rotate --due --yes
    holdfast rotate postgresql/app_rw --abort""",
)
@click.argument("secret", required=False)
@click.option("--due", is_flag=True, help="All secrets that are due.")
@click.option("--lost", metavar="HOST", help="All secrets that this compromised host knows.")
@click.option("--all", "everything", is_flag=True, help="Every secret and the CA.")
@click.option("--abort", is_flag=True, help="Roll an unfinished rotation back.")
def rotate(options: Options, secret: str | None, *, due: bool, lost: str | None, everything: bool, abort: bool) -> None:
    """Rotate secrets without downtime.

    An interrupted rotation continues where it stopped. `holdfast secrets` shows its state.
    """
    chosen = " and ".join(
        filter(None, (secret, "all secrets that are due" if due else "", lost and f"all secrets of {lost}"))
    )
    if everything:
        chosen = "all secrets and the CA"
    if not chosen and not options.raw:
        raise click.UsageError("Name a SECRET, or pass --due, --lost or --all. `holdfast secrets` lists the names.")
    effect = f"Rotate {chosen}. At the end the old values stop working."
    if abort:
        effect = f"Abort the rotation of {chosen}, and go back to the old values."
    variables: dict[str, Value] = {"rotate_secret": secret, "rotate_due": due, "rotate_lost": lost}
    perform(options, Operation("rotate", variables | {"rotate_all": everything, "rotate_abort": abort}, [effect]))


@click.command(cls=SiteCommand, epilog="holdfast kubeconfig anna --group developers --for 8h")
@click.argument("name")
@click.option("--group", "groups", metavar="GROUP", multiple=True, help="A group of the user. Can be repeated.")
@click.option("--for", "duration", metavar="DURATION", help="How long it is valid. Default: 12h.")
@click.option("--output", metavar="FILE", help="Where to write it. Default: NAME.kubeconfig.")
def kubeconfig(options: Options, name: str, groups: tuple[str, ...], duration: str | None, output: str | None) -> None:
    """Write a kubeconfig file for a user."""
    variables: dict[str, Value] = {
        "kubeconfig_user": name,
        "kubeconfig_groups": ",".join(groups),
        "kubeconfig_for": duration,
        "kubeconfig_file": str(Path(output).absolute()) if output else None,
    }
    perform(options, report("kubeconfig", variables))


COMMANDS = (secrets, rotate, kubeconfig)
