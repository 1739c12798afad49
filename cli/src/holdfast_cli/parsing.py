# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Click classes: shared options before or after the command, `--` for Ansible, and default subcommands."""

from __future__ import annotations

import inspect
from collections.abc import Sequence
from typing import Any

import click

from holdfast_cli import installation, options

LEADING, REST = "holdfast.leading", "holdfast.rest"


def _width(word: str, parameters: Sequence[click.Parameter]) -> int:
    """Return how many words an option takes up with its value; 0 if the word is none of these options."""
    known = {
        name: not (one.is_flag or one.count) for one in parameters if isinstance(one, click.Option) for name in one.opts
    }
    if word.startswith("--"):
        name, attached, _value = word.partition("=")
        return 0 if name not in known else 2 if known[name] and not attached else 1
    if not word.startswith("-") or word == "-":
        return 0
    for position, letter in enumerate(word[1:], start=2):
        if f"-{letter}" not in known:
            return 0
        if known[f"-{letter}"]:
            return 2 if position == len(word) else 1
    return 1


def _write_examples(examples: str | None, formatter: click.HelpFormatter) -> None:
    if examples:
        with formatter.section("Examples"):
            for line in inspect.cleandoc(examples).splitlines():
                formatter.write(f"  {line}\n")


class Command(click.Command):
    """A command whose epilog is a list of examples."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        return super().parse_args(ctx, [*ctx.meta.pop(LEADING, []), *args])

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:  # noqa: ARG002
        _write_examples(self.epilog, formatter)


class SiteCommand(Command):
    """A command with the shared options. Its function gets them as its first argument."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.params += options.shared([name for parameter in self.params for name in parameter.opts])

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        position = 0
        while position < len(args) and args[position] != "--":
            position += _width(args[position], self.params) or 1
        ctx.meta[REST] = args[position + 1 :]
        try:
            return super().parse_args(ctx, args[:position])
        except click.NoSuchOption as error:
            raise click.UsageError(f"{error.format_message()} Other Ansible options go after `--`.", ctx) from None

    def invoke(self, ctx: click.Context) -> Any:
        values = dict(ctx.params)
        shared = options.extract(values, ctx.meta[REST])
        return ctx.invoke(self.callback, shared, **values) if self.callback else None

    def collect_usage_pieces(self, ctx: click.Context) -> list[str]:
        return [*super().collect_usage_pieces(ctx), "[-- ANSIBLE_OPTIONS]"]

    def format_options(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        own = [one for one in self.get_params(ctx) if not isinstance(one, options.Shared)]
        _write_options("Options", own, ctx, formatter)
        _write_examples(self.epilog, formatter)
        _write_options("Common options", [one for one in self.params if type(one) is options.Shared], ctx, formatter)
        with formatter.section("Ansible options (others go after --)"):
            formatter.write_text(", ".join("/".join(one.opts) for one in self.params if type(one) is options.Passed))

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write nothing: the examples come before the long list of common options."""


def _write_options(
    title: str, parameters: Sequence[click.Parameter], ctx: click.Context, formatter: click.HelpFormatter
) -> None:
    records = [record for one in parameters if isinstance(one, click.Option) and (record := one.get_help_record(ctx))]
    with formatter.section(title):
        formatter.write_dl(records)


class Group(click.Group):
    """A group that hands leading shared options to its command, and may have a default command."""

    command_class: type[click.Command] | None = SiteCommand

    def __init__(self, *args: Any, default: str | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.default = default

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        shared, position = options.shared(), 0
        while position < len(args) and (width := _width(args[position], shared)):
            position += width
        ctx.meta.setdefault(LEADING, []).extend(args[:position])
        args = args[position:]
        named = bool(args) and args[0] in (*self.commands, *ctx.help_option_names)
        if self.default and not named and (args or not ctx.resilient_parsing):
            args = [self.default, *args]
        return super().parse_args(ctx, args)

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:  # noqa: ARG002
        _write_examples(self.epilog, formatter)


def complete_service(_ctx: click.Context, _parameter: click.Parameter, start: str) -> list[str]:
    """Complete the name of a service."""
    return [name for name in installation.descriptors() if name.startswith(start)]


def not_empty(ctx: click.Context, parameter: click.Parameter, value: str | None) -> str | None:
    """Refuse an empty string, which is usually an unset shell variable."""
    if value == "" and not ctx.resilient_parsing:
        raise click.MissingParameter(ctx=ctx, param=parameter)
    return value


service = click.argument("service", shell_complete=complete_service, callback=not_empty)
optional_service = click.argument("service", required=False, shell_complete=complete_service)
as_json = click.option("--json", "as_json", is_flag=True, help="Print JSON.")
query = click.option("--query", metavar="JMESPATH", help="Print this part of the JSON.")
