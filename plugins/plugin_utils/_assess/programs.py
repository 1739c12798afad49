# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Programs that a first run would look for in the mirror, in vain."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence

from ansible_collections.holdfast.platform.plugins.module_utils._artifact import elf
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock, mirror
from ansible_collections.holdfast.platform.plugins.plugin_utils._assess.judge import Row
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Service


def missing(
    services: Sequence[Service], known: Container[str], machine: str, directory: str, file: str
) -> Iterator[Row]:
    """Name what the mirror lacks for the services that a host does not know yet; a known one's programs are there.

    machine: the host's, as its kernel calls it. directory, file: the mirror and its lock file, where they are not the
    usual ones.

    :raises InvalidError: the lock file does not have a program.
    """
    there = {program for service in services if service.name in known for program in service.programs}
    needed = {service.title: {*service.programs} - there for service in services if service.name not in known}
    wanted = sorted(set().union(*needed.values()))
    if not wanted:
        return
    try:
        architecture = elf.of_machine(machine)
    except Failed as error:
        yield Row("in the way", str(error), stops=True)
        return
    offers, _ = mirror.offers(mirror.default(directory), lock.load(file).chosen(wanted), "")
    lacking = [one["name"] for one in offers if not any("sha256" in offer for offer in one["offers"][architecture])]
    if lacking:
        names = ",".join(lacking)
        titles = ", ".join(title for title, programs in needed.items() if programs & {*lacking})
        way = (
            f"fill it: `holdfast mirror {names}`, or playbooks/mirror.yml with mirror_names={names} and "
            f"mirror_architecture={architecture}"
        )
        yield Row("in the way", f"the mirror has no {', no '.join(lacking)} for {titles}", way, stops=True)
