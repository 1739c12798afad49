# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's commands. A `Lab` is only a name; its current state is queried from the container engine each time."""

from __future__ import annotations

import json
import os
import re
import secrets
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager
from ipaddress import IPv4Network
from pathlib import Path
from typing import Any, TypeVar, cast
from urllib.parse import urlsplit

import docker
from docker.models.containers import Container
from docker.models.networks import Network

from . import (
    bucket,
    distros,
    elasticsearch,
    engine,
    hosts,
    image,
    kafka,
    keycloak,
    kubernetes_apps,
    machine,
    neo4j,
    network,
    ollama,
    packages,
    vault,
    vendor,
)
from . import site as sites
from .cli import DEFAULT
from .machine import LabError, log_progress

T = TypeVar("T")
USER = "deploy"
#: In a lab with existing software (LIVED=1), the file that holds the root password of one host.
PASSWORD = "root-password"
SETUP_SCRIPTS = Path(__file__).parent / "pasts"


def in_parallel(action: Callable[[T], object], items: Iterable[T]) -> None:
    """Apply an action to all items in parallel. The first error is raised after all have finished."""
    with ThreadPoolExecutor(max_workers=8) as pool:
        for result in [pool.submit(action, item) for item in items]:
            result.result()


class Lab:
    """One running lab of this machine."""

    def __init__(self, name: str) -> None:
        if not re.fullmatch(r"[a-z0-9][a-z0-9-]{0,30}", name):
            raise LabError(f"LAB={name} is not a valid lab name: use at most 31 lowercase letters, digits and '-'")
        self.name = name
        self.home = Path(os.environ.get("HOLDFAST_LAB_HOME") or machine.CHECKOUT / ".lab").resolve() / name
        self.labels = {"holdfast.lab": name, "holdfast.home": str(self.home)}

    # Current state

    @property
    def _client(self) -> docker.DockerClient:
        client = engine.connect()
        if client is None:
            raise LabError("no container engine is running, so no lab is up: start one with `make lab`")
        return client

    def _filters(self, home: str | None = None) -> dict[str, str | list[str] | bool]:
        """Return label filters that match this lab's objects, but not those of a same-named lab in another checkout."""
        return {"label": [f"holdfast.lab={self.name}", f"holdfast.home={home or self.home}"]}

    def _objects(self, client: docker.DockerClient, home: str | None = None) -> list[Container | Network]:
        """Return the lab's containers, including the router, and its networks."""
        filters = self._filters(home)
        containers: list[Container] = client.containers.list(all=True, filters=filters, ignore_removed=True)
        return [*containers, *client.networks.list(filters=filters)]

    def containers(self, client: docker.DockerClient) -> dict[str, Container]:
        """Return the lab's hosts by name, running or not."""
        containers: list[Container] = client.containers.list(all=True, filters=self._filters(), ignore_removed=True)
        return {
            c.labels["holdfast.host"]: c
            for c in sorted(containers, key=lambda c: str(c.name))
            if "holdfast.host" in c.labels
        }

    def networks(self, client: docker.DockerClient) -> list[Network]:
        networks: list[Network] = client.networks.list(filters=self._filters())
        return sorted(networks, key=lambda n: str(n.name))

    def zones(self, client: docker.DockerClient) -> dict[str, list[IPv4Network]]:
        """Return the networks of each zone."""
        zones: dict[str, list[IPv4Network]] = {}
        for item in self.networks(client):
            subnet = IPv4Network(item.attrs["IPAM"]["Config"][0]["Subnet"])
            zones.setdefault(item.attrs["Labels"]["holdfast.zone"], []).append(subnet)
        return zones

    def _state(self) -> dict[str, Any]:
        file = self.home / "lab.json"
        state: dict[str, Any] = json.loads(file.read_text()) if file.is_file() else {}
        return state

    def _must_exist(self) -> dict[str, Any]:
        state = self._state()
        if not state:
            known = sorted(path.parent.name for path in self.home.parent.glob("*/lab.json"))
            raise LabError(f"no lab '{self.name}' in {self.home.parent}; known: {', '.join(known) or 'none'}")
        return state

    # up

    def up(self, site: str, distro: str = "") -> None:
        """Start the lab. Existing objects that match the site are left unchanged. distro: see `distros.choose`."""
        declared = sites.load(site)
        current_site = self._state().get("site", site)
        if current_site != site:
            raise LabError(
                f"lab '{self.name}' uses SITE={current_site}: run `make lab-down` first, or choose another LAB="
            )
        pools = distros.choose(distro, {host.pool for host in declared.hosts}, self._state().get("distributions", {}))
        machine.require({"ssh": "openssh-client", "nft": "nftables", "ss": "iproute2"})
        machine.raise_limit("fs/inotify/max_user_instances", 1024)
        if any(host.node for host in declared.hosts):
            for name, minimum in machine.KUBELET_SYSCTLS.items():
                machine.raise_limit(name, minimum)
        for supplier in (elasticsearch, kafka, keycloak, kubernetes_apps, neo4j, ollama):
            if supplier.__name__.rpartition(".")[2] in declared.services:
                supplier.ensure()
        if site == "openbao":  # its service is `vault`, with the vendor's package
            vendor.ensure(site)
        elif "vault" in declared.services:
            vault.ensure()
        for service in declared.services.intersection(vendor.SERVICES):
            vendor.ensure(service)
        with machine.locked(self.home, f"lab '{self.name}'"):
            with _shared_by_labs(mine=False):
                client = engine.ensure()
                proxy = packages.ensure(client)
                images = {pool: image.ensure(client, proxy, name) for pool, name in pools.items()}
                with machine.locked(machine.STATE, "the names and address ranges of this machine"):
                    self._check_owner(client)
                    self._prepare_home(
                        client, site, declared.network, {"packages_proxy": proxy, "distributions": pools}
                    )
                    model = sites.load(site, self._state()["network"])
                    self._create_networks(client, model)
            self._start_router(client, model, next(iter(images.values())))
            self._start_hosts(client, model, images, proxy)
        log_progress(f"lab '{self.name}' is up: {len(model.hosts)} hosts of site {model.name} in {model.network}")

    def add_existing_software(self) -> None:
        """Install existing software on the hosts by running their scripts in `pasts/` once, as root."""
        self._must_exist()
        existing = self.containers(self._client)
        scripts = {path.name: path for path in sorted(SETUP_SCRIPTS.iterdir()) if path.name in existing}
        if not scripts:
            raise LabError(
                f"no host of lab '{self.name}' has a setup script; they exist for {', '.join(_names(SETUP_SCRIPTS))}"
            )

        if not (self.home / PASSWORD).exists():
            self._write(PASSWORD, secrets.token_urlsafe())
        environment = {"ROOT_PASSWORD": (self.home / PASSWORD).read_text(encoding="utf-8")}

        def run_script(host: str) -> None:
            once = 'test -e /var/lib/lived || { bash -c "$0" && touch /var/lib/lived; }'
            result = existing[host].exec_run(
                ["sh", "-c", once, scripts[host].read_text(encoding="utf-8")], environment=environment
            )
            if result.exit_code:
                output = cast("bytes", result.output).decode(errors="replace")
                raise LabError(f"the setup script failed on {host}: {output.strip()[-2000:]}")

        log_progress(f"adding existing software to {', '.join(scripts)}")
        in_parallel(run_script, scripts)

    def renew(self, host: str) -> None:
        """Replace a host with a fresh one, as if the machine had been reinstalled."""
        site = self._must_exist()["site"]
        client = self._client
        container = self.containers(client).get(host)
        if container is None:
            raise LabError(f"HOST={host} is not in lab '{self.name}'; known: {', '.join(self.containers(client))}")
        with machine.locked(self.home, f"lab '{self.name}'"):
            self._remove_host(client, container)
        self.up(site)

    def bucket(self) -> None:
        """Start the lab's off-site bucket, next to the package cache. The next deployment backs up to it."""
        state = self._must_exist()
        offsite = bucket.ensure(self.home, str(urlsplit(state["packages_proxy"]).hostname))
        self._write("lab.json", json.dumps({**state, "offsite": offsite}, indent=2) + "\n")

    def wipe(self) -> None:
        """Destroy all hosts at once, and create empty ones in another network.

        What is outside a site remains: the secrets, the bucket, and the shared directory that stands for a file server.
        """
        state, client = self._must_exist(), self._client
        with machine.locked(self.home, f"lab '{self.name}'"):
            running = [host for host in self.containers(client).values() if host.status == "running"]
            in_parallel(lambda host: host.kill(signal="SIGKILL"), running)
            chosen = network.choose(IPv4Network(state["network"]), _networks_in_use(client))
            self._remove_objects(client, keep=f"{self.name}-shared")
            self._write("lab.json", json.dumps({**state, "network": str(chosen)}, indent=2) + "\n")
        self.up(state["site"])

    def _check_owner(self, client: docker.DockerClient) -> None:
        """Refuse a name that another checkout's lab uses, unless that checkout is gone. Names are machine-wide."""
        networks = client.networks.list(filters={"label": f"holdfast.lab={self.name}"})
        for home in {Path(item.attrs["Labels"]["holdfast.home"]) for item in networks} - {self.home}:
            if (home / "lab.json").exists():
                raise LabError(f"a lab '{self.name}' is already running from {home}: choose another LAB=")
            log_progress(f"removing the leftovers of lab '{self.name}': its directory {home} no longer exists")
            self._remove_objects(client, str(home))

    def _prepare_home(
        self, client: docker.DockerClient, site: str, preferred: IPv4Network, settings: dict[str, Any]
    ) -> None:
        """Write the lab's address range, settings, keys and vault password. Its nftables rules reserve the range."""
        state = self._state()
        if not state:
            self.home.chmod(0o700)
            (self.home / "secrets").mkdir(mode=0o700, exist_ok=True)
            private, public = hosts.new_key()
            self._write("id_ed25519", private)
            self._write("id_ed25519.pub", public)
            self._write("known_hosts", "")
            self._write("vault-password", secrets.token_urlsafe(32) + "\n")
        if not state:
            # The site's own range is reserved for the default lab, regardless of start order.
            reserved = [] if self.name == DEFAULT else [preferred]
            others = network.masqueraded(machine.run(["nft", "list", "ruleset"]))
            others.pop(self._table(), None)
            chosen = network.choose(preferred, [*_networks_in_use(client), *reserved, *others.values()])
            state = {"name": self.name, "site": site, "network": str(chosen)}
            log_progress(f"lab '{self.name}' uses {chosen}")
        self._write("lab.json", json.dumps({**state, **settings}, indent=2) + "\n")
        machine.run(["nft", "-f", "-"], stdin=network.masquerade(self._table(), IPv4Network(state["network"])))

    def _write(self, name: str, text: str) -> None:
        file = self.home / name
        with os.fdopen(os.open(file, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w") as stream:
            stream.write(text)

    def _table(self) -> str:
        return "holdfast_" + self.name.replace("-", "_")

    def _create_networks(self, client: docker.DockerClient, model: sites.Site) -> None:
        existing = {str(item.name): item.attrs["IPAM"]["Config"][0]["Subnet"] for item in self.networks(client)}
        for segment in model.segments:
            name = f"{self.name}-{segment.name}"
            if name not in existing:
                client.networks.create(
                    name,
                    ipam=docker.types.IPAMConfig(
                        pool_configs=[
                            docker.types.IPAMPool(
                                subnet=str(segment.subnet), gateway=str(network.gateway(segment.subnet))
                            )
                        ]
                    ),
                    options={"com.docker.network.bridge.enable_ip_masquerade": "false"},
                    labels={**self.labels, "holdfast.zone": segment.zone},
                    check_duplicate=True,
                )
            elif existing[name] != str(segment.subnet):
                raise LabError(
                    f"zone network {name} is {existing[name]}, but the site declares {segment.subnet}: "
                    "run `make lab-down` first"
                )

    def _start_router(self, client: docker.DockerClient, model: sites.Site, host_image: str) -> None:
        container = self._router(client)
        if container is None:
            name = f"{self.name}-router"
            hosts.create(client, name, hosts.router(self.name, model, host_image, self.labels))
            container = client.containers.get(name)
        for segment in model.segments:
            if f"{self.name}-{segment.name}" not in container.attrs["NetworkSettings"]["Networks"]:
                client.networks.get(f"{self.name}-{segment.name}").connect(
                    container, ipv4_address=str(network.router(segment.subnet))
                )
        if container.status != "running":
            container.start()

    def _start_hosts(self, client: docker.DockerClient, model: sites.Site, images: dict[str, str], proxy: str) -> None:
        existing = self.containers(client)
        declared_hosts = {host.name: host for host in model.hosts}
        for name, container in list(existing.items()):
            host = declared_hosts.get(name)
            if container.status == "created":
                reason = "its creation was interrupted"
            elif host is None:
                reason = "the site has no such host"
            elif container.labels["holdfast.address"] != str(host.address):
                reason = f"its address in the site is {host.address}"
            else:
                continue
            log_progress(f"removing {name}: {reason}")
            self._remove_host(client, existing.pop(name))
        missing = [host for host in model.hosts if host.name not in existing]
        stopped = [container for container in existing.values() if container.status != "running"]
        if missing:
            log_progress(f"creating {', '.join(host.name for host in missing)}")
        if stopped:
            log_progress(f"starting {', '.join(container.labels['holdfast.host'] for container in stopped)}")
        keys = {host.name: hosts.new_key() for host in missing}
        self._update_known_hosts(model, {name: public for name, (_, public) in keys.items()})
        cgroup_driver = client.info()["CgroupDriver"]

        def create(host: sites.Host) -> None:
            config = hosts.container(self.name, host, model, images[host.pool], self.labels)
            config["HostConfig"].update(hosts.cpu_share(cgroup_driver))
            authorized = (self.home / "id_ed25519.pub").read_text()
            files = hosts.initial_files(host, model, proxy, authorized, keys[host.name])
            client.api.start(hosts.create(client, f"{self.name}-{host.name}", config, files))

        in_parallel(create, missing)
        in_parallel(lambda container: container.start(), stopped)
        self._await({host.name: str(host.address) for host in model.hosts})

    def _update_known_hosts(self, model: sites.Site, keys: dict[str, str]) -> None:
        """Write the new hosts' public keys into known_hosts, under their address and names."""
        names = {host.name: f"{host.address},{host.name},{host.name}.{model.domain}" for host in model.hosts}
        old = (self.home / "known_hosts").read_text().splitlines()
        lines = [line for line in old if line.split()[0].split(",")[1] in names.keys() - keys.keys()]
        lines += [f"{names[name]} {public.strip()}" for name, public in keys.items()]
        self._write("known_hosts", "\n".join([*lines, ""]))

    def _await(self, addresses: dict[str, str], seconds: float = 90) -> None:
        """Wait until all these hosts accept an SSH login. A host with existing software may reject our key."""
        lived = (self.home / PASSWORD).exists()
        deadline = time.monotonic() + seconds

        def login(item: tuple[str, str]) -> None:
            name, address = item
            while True:
                argv = [*self.ssh_command(address), "true"]
                result = subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
                if result.returncode == 0 or (lived and "Permission denied" in result.stderr):
                    return
                if time.monotonic() > deadline:
                    raise LabError(
                        f"cannot log in to {name} ({address}) after {seconds:.0f} s: {result.stderr.strip()}\n"
                        f"to see its output, run: docker logs {self.name}-{name}"
                    )
                time.sleep(0.3)

        in_parallel(login, addresses.items())

    # down

    def down(self) -> None:
        """Remove the lab. If it was the last one, also stop the engine and package cache that a lab started."""
        client = engine.connect()
        if not self.home.exists() and (client is None or not self._objects(client)):
            log_progress(f"there is no lab '{self.name}' in {self.home.parent}")
            return
        machine.stop(bucket.process_name(self.name), seconds=5)
        if client is None and self.home.exists() and shutil.which("dockerd"):
            client = engine.ensure()
        if client is not None:
            with machine.locked(self.home, f"lab '{self.name}'"):
                self._remove_objects(client)
                shutil.rmtree(self.home)
        elif self.home.exists():
            shutil.rmtree(self.home)
        home = machine.CHECKOUT / ".lab"
        if home.is_dir() and not any(home.iterdir()):
            home.rmdir()
        log_progress(f"lab '{self.name}' removed")
        with _shared_by_labs(mine=True):
            client = engine.connect()
            if client is None or not client.networks.list(filters={"label": "holdfast.lab"}):
                packages.stop()
                engine.stop()
        log_progress(f"kept: downloaded packages ({machine.STATE}), the host image, .venv; `make clean` removes them")

    def clean(self) -> None:
        """Remove all labs of this checkout and, unless another checkout has a lab, the machine's shared resources."""
        for file in sorted(self.home.parent.glob("*/lab.json")):
            Lab(file.parent.name).down()
        with _shared_by_labs(mine=True):
            client = engine.connect() or (engine.ensure() if shutil.which("dockerd") else None)
            if client is not None and client.networks.list(filters={"label": "holdfast.lab"}):
                log_progress("keeping the packages and host image: another checkout has a lab on this machine")
                return
            if client is not None:
                for host_image in client.images.list(filters={"label": "holdfast.image=host"}):
                    client.images.remove(str(host_image.id), force=True)
            engine.stop()
            shutil.rmtree(machine.STATE, ignore_errors=True)
            log_progress("downloaded packages and host images removed")

    def _remove_objects(self, client: docker.DockerClient, home: str | None = None, keep: str = "") -> None:
        state = self._state()
        if state:
            _close_connections(state["network"])
        objects = self._objects(client, home)
        containers = [item for item in objects if isinstance(item, Container)]
        if containers:
            log_progress(f"removing {len(containers)} containers of lab '{self.name}'")
        in_parallel(lambda container: self._remove_host(client, container), containers)
        for volume in client.volumes.list(filters=self._filters(home)):
            if volume.name != keep:
                volume.remove(force=True)
        for item in objects:
            if isinstance(item, Network):
                item.remove()
        if (state or objects) and shutil.which("nft", path=f"{os.environ.get('PATH')}:/usr/sbin"):
            table = self._table()
            machine.run(["nft", "-f", "-"], stdin=f"table ip {table}\ndelete table ip {table}\n")

    def _remove_host(self, client: docker.DockerClient, container: Container) -> None:
        container.remove(force=True, v=True)
        for mount in container.attrs.get("Mounts", []):
            is_own = mount.get("Name", "").startswith(f"{self.name}-") and mount["Destination"] != hosts.SHARED
            if mount.get("Type") == "volume" and is_own:
                client.volumes.get(mount["Name"]).remove(force=True)

    # status and ssh

    def status(self) -> None:
        """Print the lab's hosts by zone, with their addresses and any network partitions."""
        state = self._must_exist()
        client = self._client
        router = self._router(client)
        routed = router is not None and router.status == "running"
        partitions = self._partitions(client) if routed else {}
        proxy = state["packages_proxy"]
        cached = "is up" if packages.is_listening(proxy.removeprefix("http://").split(":")[0]) else "is not responding"
        print(f"lab {self.name}   site {state['site']}   network {state['network']}   package cache {proxy} {cached}")
        if chosen := state.get("distributions"):
            print("   ".join(f"{pool}: {name}" for pool, name in chosen.items()))
        if not routed:
            print("the router is not running, so the zones cannot reach each other: start it with `make lab`")
        print(f"{'zone':<8}{'host':<20}{'address':<18}state")
        for name, container in sorted(
            self.containers(client).items(), key=lambda i: (i[1].labels["holdfast.zone"], i[0])
        ):
            zone = container.labels["holdfast.zone"]
            cut = f", zone partitioned ({partitions[zone]})" if zone in partitions else ""
            print(f"{zone:<8}{name:<20}{container.labels['holdfast.address']:<18}{container.status}{cut}")

    def ssh_command(self, address: str) -> list[str]:
        """Return the SSH command line for an address of this lab."""
        return [
            *["ssh", "-F", "none", "-i", str(self.home / "id_ed25519"), "-o", "IdentitiesOnly=yes"],
            *["-o", f"UserKnownHostsFile={self.home / 'known_hosts'}", "-o", "StrictHostKeyChecking=yes"],
            *["-o", "BatchMode=yes", "-o", "ConnectTimeout=3", "-o", "LogLevel=ERROR", f"{USER}@{address}"],
        ]

    def ssh(self, host: str, command: Sequence[str]) -> int:
        """Log in to a host or run a command there, and return the exit status of ssh."""
        self._must_exist()
        existing = self.containers(self._client)
        if host not in existing:
            raise LabError(f"HOST={host or '?'} is not in lab '{self.name}'; known: {', '.join(existing)}")
        argv = self.ssh_command(existing[host].labels["holdfast.address"])
        terminal = ["-t"] if command and sys.stdin.isatty() else []
        return subprocess.run([argv[0], *terminal, *argv[1:], *command], check=False).returncode

    def tour(self) -> None:
        """Print commands to try on a deployed site: the site's tour.txt, then those common to all labs."""
        self.status()
        text = sites.INVENTORIES / str(self._state()["site"]) / "tour.txt"
        host, zone = next(iter(self.containers(self._client))), sorted(self.zones(self._client))[-1]
        lines = [
            "",
            *(text.read_text().splitlines() if text.is_file() else []),
            f"  {'make status':<40}show every service on one screen",
            f"  {'make verify':<40}check that every service works",
            f"  {f'make ssh HOST={host}':<40}log in; `sudo -i` is allowed",
            f"  {f'make zone-kill ZONE={zone}':<40}simulate a power failure in a zone; zone-heal restores it",
            f"  {f'make zone-cut ZONE={zone}':<40}partition a zone from the others; WAY=in or out: one direction",
            f"  {'make site':<40}deploy again: nothing changes",
            f"  {'make lab-down':<40}remove the lab",
        ]
        make = "make" if self.name == DEFAULT else f"make LAB={self.name}"
        print("\n".join(re.sub(r"^  make", f"  {make}", line) for line in lines))

    # zones

    def _zone(self, client: docker.DockerClient, zone: str) -> list[Container]:
        """Return the hosts of a zone. Raises LabError for an unknown zone."""
        zones = self.zones(client)
        if zone not in zones:
            raise LabError(f"ZONE={zone or '?'} is not in lab '{self.name}'; known: {', '.join(sorted(zones))}")
        return [c for c in self.containers(client).values() if c.labels["holdfast.zone"] == zone]

    def _nft(self, client: docker.DockerClient, *arguments: str) -> str:
        """Run nft on the router."""
        router = self._router(client)
        if router is None or router.status != "running":
            raise LabError(f"the router of lab '{self.name}' is not running: start it with `make lab`")
        status, output = router.exec_run(["nft", *arguments])
        text = output.decode() if isinstance(output, bytes) else ""
        if status != 0:
            raise LabError(f"nft on the router: {text}")
        return text

    def _router(self, client: docker.DockerClient) -> Container | None:
        containers = client.containers.list(all=True, filters=self._filters(), ignore_removed=True)
        return next((container for container in containers if "holdfast.router" in container.labels), None)

    def _partitions(self, client: docker.DockerClient) -> dict[str, str]:
        # On a busy machine, the engine can lose the output of a short command. This one always prints something.
        for _ in range(5):
            text = self._nft(client, "-j", "list", "ruleset")
            if text:
                return network.read_partitions(text)
        raise LabError(f"cannot read the partitions from the router of lab '{self.name}': nft returned no output")

    def zone_cut(self, zone: str, way: str) -> None:
        """Partition a zone from the others."""
        self._must_exist()
        client = self._client
        self._zone(client, zone)
        if way not in network.DIRECTIONS:
            raise LabError(f"WAY={way} is unknown; known: {', '.join(network.DIRECTIONS)}")
        self._nft(client, network.partition_rules({**self._partitions(client), zone: way}, self.zones(client)))
        dropped = {"in": "inbound traffic", "out": "outbound traffic", "both": "traffic in both directions"}
        log_progress(
            f"zone {zone} is partitioned: {dropped[way]} is dropped. You can still reach it over SSH. "
            f"Undo: make zone-heal ZONE={zone}"
        )

    def zone_kill(self, zone: str) -> None:
        """Kill all hosts of a zone at once, as in a power failure. They stay down."""
        self._must_exist()
        client = self._client
        victims = [container for container in self._zone(client, zone) if container.status == "running"]
        in_parallel(lambda container: container.kill(signal="SIGKILL"), victims)
        names = ", ".join(container.labels["holdfast.host"] for container in victims) or "nothing was running"
        log_progress(f"zone {zone} is down: {names}. Undo: make zone-heal ZONE={zone}")

    def zone_heal(self, zone: str) -> None:
        """Reconnect a zone, start its hosts and wait for SSH."""
        self._must_exist()
        client = self._client
        members = self._zone(client, zone)
        partitions = {name: way for name, way in self._partitions(client).items() if name != zone}
        self._nft(client, network.partition_rules(partitions, self.zones(client)))
        in_parallel(lambda container: container.start(), [c for c in members if c.status != "running"])
        self._await({c.labels["holdfast.host"]: c.labels["holdfast.address"] for c in members})
        log_progress(f"zone {zone} is restored: {', '.join(c.labels['holdfast.host'] for c in members)}")


def _shared_by_labs(*, mine: bool) -> AbstractContextManager[None]:
    """Lock the engine and package cache: shared for starting a lab, exclusive (`mine`) for stopping them."""
    return machine.locked(machine.STATE / "labs", "the shared resources of this machine's labs", shared=not mine)


def _names(directory: Path) -> list[str]:
    return sorted(path.name for path in directory.iterdir())


def _networks_in_use(client: docker.DockerClient) -> list[IPv4Network]:
    """Return the networks in which this machine has an address or a route, and the engine's networks."""
    routes = json.loads(machine.run(["ip", "-4", "-j", "route", "show", "table", "all"]) or "[]")
    used = [route["dst"] for route in routes if route["dst"] != "default"]
    for item in client.networks.list():
        used += [config["Subnet"] for config in item.attrs["IPAM"]["Config"] or [] if ":" not in config["Subnet"]]
    return [IPv4Network(cidr, strict=False) for cidr in used]


def _close_connections(cidr: str) -> None:
    """Close this machine's SSH connections to a lab. Ansible's persistent connections outlive a play by an hour."""
    lines = machine.run(["ss", "-Htnp", "dst", cidr]).splitlines()
    for pid in {int(pid) for line in lines for pid in re.findall(r'\("ssh",pid=(\d+)', line)}:
        try:
            os.kill(pid, signal.SIGTERM)
        except ProcessLookupError:
            continue
