# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Configuration and creation of a host's container. Every object has the lab's labels."""

from __future__ import annotations

import io
import re
import tarfile
from pathlib import Path
from typing import TYPE_CHECKING, Any

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from . import network
from .site import Host, Site

if TYPE_CHECKING:
    import docker

CAPABILITIES = """
    AUDIT_CONTROL AUDIT_READ AUDIT_WRITE CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID IPC_LOCK IPC_OWNER KILL
    LEASE LINUX_IMMUTABLE MKNOD NET_ADMIN NET_BIND_SERVICE NET_BROADCAST NET_RAW SETFCAP SETGID SETPCAP SETUID SYSLOG
    SYS_ADMIN SYS_BOOT SYS_CHROOT SYS_NICE SYS_PACCT SYS_PTRACE SYS_RAWIO SYS_TTY_CONFIG
""".split()  # noqa: SIM905
"""Capabilities of root on a host. Excludes limits, clock and kernel modules, which the machine itself may lack."""

_DEVICES = ["b 7:* rwm", "c 10:237 rwm"]
"""Loop devices: a backup store gives each account its own file system."""
_DEVICES_OF_NODES = ["a *:* rwm"]
"""A container can grant nested containers only the devices that it can use itself, and runc requests all."""
SHARED = "/srv/shared"
"""A directory shared by all hosts, like a network file system. Mounted only if a service of the site needs it."""
_SHARING = {"elasticsearch", "loki"}
_KMSG = {"PathOnHost": "/dev/kmsg", "PathInContainer": "/dev/kmsg", "CgroupPermissions": "rwm"}
"""The kubelet exits without this device."""
_SESSIONS = "[Slice]\nCPUWeight=25\n"
"""On a busy machine, a host's services come before Ansible's modules, which run in SSH sessions."""
_CONTAINERD = """version = 3
[plugins.'io.containerd.cri.v1.runtime']
stats_collect_period = "10s"
"""
"""By default, containerd polls every container each second, which adds up when all nodes share one machine."""


def cpu_share(cgroup_driver: str) -> dict[str, Any]:
    """Return the container settings that give a host four times the default share of CPU time.

    With the cgroupfs driver, containers share one cgroup by default. The kernel gives that as much CPU time as a single
    session, and each Ansible worker is a session, so a run would starve the whole lab.
    """
    parent = {"CgroupParent": "/"} if cgroup_driver == "cgroupfs" else {}
    return {"CpuShares": 4096, **parent}


def container(lab: str, host: Host, site: Site, image: str, labels: dict[str, str]) -> dict[str, Any]:
    """Return the container configuration for a host: a regular systemd boot without `--privileged`."""
    volumes = {"/var": f"{lab}-{host.name}-var", **({SHARED: f"{lab}-shared"} if _SHARING & site.services else {})}
    return {
        "Image": image,
        "Hostname": host.name,
        "StopSignal": "SIGRTMIN+3",
        "Labels": {
            **labels,
            "holdfast.zone": host.zone,
            "holdfast.host": host.name,
            "holdfast.address": str(host.address),
        },
        "Env": [f"LAB_NETWORK={site.network}", f"LAB_ROUTER={network.router(host.segment.subnet)}"],
        "HostConfig": {
            "CapAdd": CAPABILITIES,
            "SecurityOpt": ["seccomp=unconfined", "apparmor=unconfined"],
            "DeviceCgroupRules": _DEVICES_OF_NODES if host.node else _DEVICES,
            **({"Devices": [_KMSG]} if host.node else {}),
            "MaskedPaths": [],
            "ReadonlyPaths": [],
            "CgroupnsMode": "private",
            "Tmpfs": {"/run": "exec,mode=755", "/run/lock": "", "/tmp": "exec,mode=1777"},
            # Keep service data on a real file system instead of an overlay.
            "Mounts": [
                {"Type": "volume", "Source": source, "Target": target, "VolumeOptions": {"Labels": labels}}
                for target, source in volumes.items()
            ],
            # A reboot restarts the host; a host that was killed or stopped externally stays down.
            "RestartPolicy": {"Name": "unless-stopped"},
            "LogConfig": {"Type": "json-file", "Config": {"max-size": "1m"}},
            "NetworkMode": f"{lab}-{host.segment.name}",
        },
        "NetworkingConfig": {
            "EndpointsConfig": {
                f"{lab}-{host.segment.name}": {"IPAMConfig": {"IPv4Address": str(host.address)}},
            }
        },
    }


def router(lab: str, site: Site, image: str, labels: dict[str, str]) -> dict[str, Any]:
    """Return the router's container configuration, with its first network. The others are attached later."""
    first = site.segments[0]
    return {
        "Image": image,
        "Hostname": "router",
        "Labels": {**labels, "holdfast.router": "true"},
        # Flush the rules that the engine adds for its DNS server.
        "Entrypoint": ["/bin/sh", "-c", "nft flush ruleset; exec sleep infinity"],
        "HostConfig": {
            "Init": True,
            "CapAdd": ["NET_ADMIN"],
            "Sysctls": {"net.ipv4.ip_forward": "1"},
            "RestartPolicy": {"Name": "unless-stopped"},
            "NetworkMode": f"{lab}-{first.name}",
        },
        "NetworkingConfig": {
            "EndpointsConfig": {
                f"{lab}-{first.name}": {"IPAMConfig": {"IPv4Address": str(network.router(first.subnet))}}
            }
        },
    }


def hosts_file(site: Site) -> str:
    """Return the initial /etc/hosts of every host, which lists all hosts of the site."""
    lines = ["127.0.0.1 localhost", "::1 localhost ip6-localhost ip6-loopback"]
    lines += [f"{host.address} {host.name}.{site.domain} {host.name}" for host in site.hosts]
    return "\n".join(lines) + "\n"


def name_servers(*resolv_confs: str) -> list[str]:
    """Return the name servers that a host can reach: the non-loopback ones from the first file that has any."""
    for text in resolv_confs:
        servers = re.findall(r"^nameserver\s+(\S+)", text, re.MULTILINE)
        reachable = [server for server in servers if not server.startswith("127.") and server != "::1"]
        if reachable:
            return reachable
    return []


def resolv_conf() -> str:
    """Return a host's resolv.conf with this machine's name servers; nested containers cannot reach the engine's."""
    files = [Path("/etc/resolv.conf"), Path("/run/systemd/resolve/resolv.conf")]
    return "".join(f"nameserver {server}\n" for server in name_servers(*(f.read_text() for f in files if f.exists())))


def new_key() -> tuple[str, str]:
    """Generate an ed25519 SSH key pair and return the private and public keys as strings."""
    key = Ed25519PrivateKey.generate()
    private = key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.OpenSSH, serialization.NoEncryption()
    )
    public = key.public_key().public_bytes(serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH)
    return private.decode(), public.decode() + "\n"


def initial_files(host: Host, site: Site, proxy: str, authorized: str, key: tuple[str, str]) -> bytes:
    """Return a tar archive of a host's initial files: names, SSH host key, authorized keys and lab settings."""
    lab_directory = "usr/lib/holdfast-lab"
    address, _, port = proxy.removeprefix("http://").partition(":")
    files: list[tuple[str, str, int, int]] = [
        (f"{lab_directory}/first/hosts", hosts_file(site), 0o644, 0),
        (f"{lab_directory}/first/hostname", f"{host.name}\n", 0o644, 0),
        (f"{lab_directory}/first/resolv.conf", resolv_conf(), 0o644, 0),
        (f"{lab_directory}/packages-cache", f"{address} {port}\n", 0o644, 0),
        ("etc/ssh/ssh_host_ed25519_key", key[0], 0o600, 0),
        ("etc/ssh/ssh_host_ed25519_key.pub", key[1], 0o644, 0),
        ("usr/lib/systemd/system/user.slice.d/lab.conf", _SESSIONS, 0o644, 0),
        ("home/deploy/.ssh/authorized_keys", authorized, 0o600, 1000),
    ]
    if host.node:
        files.append(("etc/containerd/conf.d/lab.toml", _CONTAINERD, 0o644, 0))
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        for path, text, mode, owner in files:
            entry = tarfile.TarInfo(path)
            entry.size, entry.mode, entry.uid, entry.gid = len(text.encode()), mode, owner, owner
            archive.addfile(entry, io.BytesIO(text.encode()))
    return buffer.getvalue()


def create(client: docker.DockerClient, name: str, config: dict[str, Any], files: bytes | None = None) -> str:
    """Create a container, copy its initial files into it and return its ID. The container is not started."""
    container_id: str = client.api.create_container_from_config(config, name)["Id"]
    if files is not None:
        client.api.put_archive(container_id, "/", files)
    return container_id
