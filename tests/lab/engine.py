# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Docker daemon for the lab: the running one, or else one that we install from the distribution and start."""

from __future__ import annotations

import time

import docker

from . import machine

NAME = "dockerd"


def connect() -> docker.DockerClient | None:
    """Return a client for the running daemon, or None. Docker may be installed without a running daemon."""
    try:
        client = docker.from_env(timeout=120)
        client.ping()
    except docker.errors.DockerException:
        return None
    return client


def ensure() -> docker.DockerClient:
    """Return a client for a running daemon, installing and starting one if necessary."""
    with machine.locked(machine.STATE, "this machine's container engine"):
        client = connect()
        if client is not None:
            return client
        machine.require({"dockerd": "docker.io", "iptables": "iptables", "nft": "nftables"})
        # On a machine with an init system, installing the package has already started the daemon.
        for attempt in range(30):
            client = connect()
            if client is not None:
                if machine.started(NAME) is not None:
                    _stop_restarted_labs(client)
                return client
            if attempt == 2 and machine.started(NAME) is None:
                machine.log_progress(f"starting a container engine (log: {machine.STATE}/{NAME}.log)")
                machine.start(NAME, ["/usr/sbin/dockerd"])
            time.sleep(1)
    raise machine.LabError(f"the container engine is not responding; see its log in {machine.STATE}/{NAME}.log")


def _stop_restarted_labs(client: docker.DockerClient) -> None:
    """Stop the labs that a newly started daemon has restarted, such as that of a killed test run.

    They were down, and would compete for CPU time with the lab that was asked for. Their disks are kept.
    """
    containers = client.containers.list(filters={"label": "holdfast.lab"}, ignore_removed=True)
    for container in containers:
        container.stop(timeout=0)
    for name in sorted({container.labels["holdfast.lab"] for container in containers}):
        machine.log_progress(f"lab '{name}' stays down, as it was without the engine; its disks are kept")


def stop() -> None:
    """Stop the daemon if a lab started it and it runs no other containers."""
    client = connect()
    if machine.started(NAME) is None:
        return
    if client is not None and client.containers.list():
        machine.log_progress("leaving the container engine running: it has containers that do not belong to a lab")
        return
    machine.stop(NAME)
    machine.log_progress("container engine stopped")
