# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Argument parser for the lab's command line."""

from __future__ import annotations

import argparse
import os

DEFAULT = "holdfast"


def parser() -> argparse.ArgumentParser:
    """Build the parser for all commands. HOLDFAST_LAB sets the default lab name."""
    top = argparse.ArgumentParser(prog="python -m tests.lab", description="Run a site on this machine.")
    top.add_argument("--lab", default=os.environ.get("HOLDFAST_LAB") or DEFAULT, help="name of the lab")
    commands = top.add_subparsers(dest="verb", required=True)
    up = commands.add_parser("up", help="start the lab")
    up.add_argument("--site", default=os.environ.get("HOLDFAST_SITE") or "lab", help="an inventory: directory or path")
    up.add_argument(
        "--distro", default=os.environ.get("HOLDFAST_DISTRO", ""), help="NAME or POOL=NAME, separated by commas"
    )
    up.add_argument("--lived", action="store_true", help="add existing software: servers with data, firewalls, ...")
    commands.add_parser("bucket", help="give the lab an off-site bucket")
    commands.add_parser("wipe", help="replace all hosts with empty ones at other addresses")
    commands.add_parser("down", help="remove the lab")
    commands.add_parser("clean", help="remove all labs of this checkout and their shared resources")
    commands.add_parser("tour", help="suggest commands to try on a deployed site")
    commands.add_parser("status", help="show hosts, zones and network partitions")
    ssh = commands.add_parser("ssh", help="log in to a host, or run a command there")
    ssh.add_argument("host")
    ssh.add_argument("command", nargs=argparse.REMAINDER)
    commands.add_parser("renew", help="replace a host with a fresh one").add_argument("host")
    cut = commands.add_parser("zone-cut", help="partition a zone from the others")
    cut.add_argument("zone")
    cut.add_argument("--way", default="both", help="in, out or both, as seen from the zone")
    commands.add_parser("zone-kill", help="kill all hosts of a zone").add_argument("zone")
    commands.add_parser("zone-heal", help="reconnect a zone and start its hosts").add_argument("zone")
    return top
