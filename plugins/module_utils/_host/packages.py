# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packages of a Debian-family host: what is missing, and its installation without any service being started."""

from __future__ import annotations

import contextlib
import glob
import os
import re
import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._host import durable
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Done, Failed, run
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock

# invoke-rc.d asks this program before it starts a service; 101 forbids it
# (https://people.debian.org/~hmh/invokerc.d-policyrc.d-specification.txt).
POLICY = Path("/usr/sbin/policy-rc.d")
OURS = b"#!/bin/sh\n# Holdfast installs packages: no service is started before it has its configuration.\nexit 101\n"
#: What tells of a change of packages, or that one was cut off. See `settled`.
RESTS_ON = ("/var/lib/dpkg/status", "/var/lib/dpkg/updates/", str(POLICY), f"{POLICY}.kept-by-holdfast")
#: Where apt keeps what the archives have, and what names these archives.
LISTS, SOURCES = Path("/var/lib/apt/lists"), Path("/etc/apt")
# Seconds for another program that works with packages: a fresh host has its own daily run at once.
PATIENCE = 120
APT = [
    "apt-get",
    "-q",
    "-y",
    "-o",
    f"DPkg::Lock::Timeout={PATIENCE}",
    "-o",
    "Dpkg::Options::=--force-confold",
    "-o",
    "Dpkg::Options::=--force-confdef",
]
# needrestart must restart nothing, and nobody would read its scan of all processes.
QUIET = {"DEBIAN_FRONTEND": "noninteractive", "NEEDRESTART_MODE": "l", "NEEDRESTART_SUSPEND": "1"}
# With this, systemctl only changes files, as when an image is built. Package scripts then cannot start a service past
# the policy, and do not reload systemd two or three times each.
OFFLINE = {"SYSTEMD_OFFLINE": "1"}


def missing(names: Iterable[str], status: str) -> list[str]:
    """Which of names are not installed.

    status is what `dpkg-query -W -f '${db:Status-Abbrev} ${Package}\\n'` printed; `ii ` and `hi ` are installed
    (dpkg-query(1)). The order of names is kept. A name can say which version to install, as apt writes it: `loki=3.*`.
    """
    installed = {line[3:].strip() for line in status.splitlines() if line[:2] in ("ii", "hi")}
    return [name for name in names if name.partition("=")[0] not in installed]


def planned(simulation: str) -> list[str]:
    """The packages that an `apt-get --simulate install` would set up: its `Inst name ...` lines, sorted."""
    return sorted({line.split()[1] for line in simulation.splitlines() if line.startswith("Inst ")})


def configured(output: str) -> list[str]:
    """The packages that an `apt-get install` has set up: dpkg's `Setting up name:arch (version) ...` lines, sorted."""
    return sorted(set(re.findall(r"^Setting up ([^\s:]+)", output, re.MULTILINE)))


def apt(*arguments: str, timeout: float = 600, check: bool = True, offline: bool = False, clock: Clock = REAL) -> Done:
    """Run apt-get, as `run` does, when nobody else does.

    apt itself waits for the lock of dpkg alone, and fails at once for those of its lists and its archive.
    offline: keep package scripts away from the running systemd; the caller reloads it afterwards.
    """
    environment = {**QUIET, **OFFLINE} if offline else QUIET
    end = clock.now() + PATIENCE
    while True:
        done = run([*APT, *arguments], env=environment, timeout=timeout, check=False, proxies=True)
        if "Could not get lock" not in done.err or clock.now() >= end:
            break
        clock.sleep(2)
    if check and done.status:
        raise Failed(f"apt-get {' '.join(arguments)}: exit status {done.status}: {done.err.strip()[-2000:]}")
    return done


def insist(files: str, version: str, key: str) -> bool:
    """Raise Failed when a file of the pattern `files` names another version than the one that key asks for, or when its
    directory is a mount point without data: a service makes and replaces that directory itself.

    Returns whether there is any: whether the host has data of the service.
    """
    paths = sorted(glob.glob(files))  # noqa: PTH207 - the pattern is absolute
    for place in glob.glob(str(Path(files).parent)):  # noqa: PTH207
        if os.path.ismount(place) and not Path(place, Path(files).name).exists():
            way = f"mount that disk at {files.partition('/*')[0]}"
            raise Failed(f"{place} is a mount point, where data can't begin, and nothing was changed: {way}")
    for path in paths:
        found = Path(path).read_text(encoding="utf-8").strip()
        if found != version:
            raise Failed(
                f"{key} is {version}, and {path} says {found}: packages of another major version can't run these data, "
                f"and nothing was changed. Set {key}: {found}; to a new major version leads docs/operations/upgrade.md"
            )
    return bool(paths)


def read_missing(names: list[str]) -> list[str]:
    """Ask dpkg which of names are missing. Raises Failed on a host without dpkg."""
    plain = [name.partition("=")[0] for name in names]
    done = run(["dpkg-query", "-W", "-f", "${db:Status-Abbrev} ${Package}\n", *plain], check=False)
    return missing(names, done.out)


def read_versions(names: Sequence[str]) -> dict[str, str]:
    """Return the version of each package that is installed, or that an interrupted run has unpacked."""
    plain = [name.partition("=")[0] for name in names]
    done = run(["dpkg-query", "-W", "-f", "${db:Status-Status} ${Package} ${Version}\n", *plain], check=False)
    rows = [line.split() for line in done.out.splitlines()]
    return {row[1]: row[2] for row in rows if row[0] not in ("not-installed", "config-files")}


def preferences(name: str, version: str) -> str:
    """Return the apt_preferences(5) that allow only one version of a package, or one series such as 8.19.

    The priority is below 1000, so apt never downgrades. Raises Failed for anything but numbers and dots.
    """
    if not re.fullmatch(r"[0-9]+(\.[0-9]+)*", version):
        raise Failed(f"pins.{name}: {version!r} is not a version; write it like 8.19 or 8.19.4")
    series = version.replace(".", "[.]")
    return (
        "# Managed by Holdfast.\n"
        f"Package: {name}\nPin: version /^([0-9]+:)?{series}([^0-9]|$)/\nPin-Priority: 990\n\n"
        f"Package: {name}\nPin: version *\nPin-Priority: -1\n"
    )


def pin(pins: Mapping[str, str], *, check: bool) -> list[str]:
    """Write each package's pin, or remove it if its version is empty. Returns the packages whose pin changed."""
    changed = []
    for name, version in pins.items():
        file = SOURCES / "preferences.d" / f"holdfast-{name}.pref"
        wanted = preferences(name, str(version)) if version else ""
        if wanted == (file.read_text(encoding="utf-8") if file.exists() else ""):
            continue
        changed.append(name)
        if check:
            continue
        if wanted:
            durable.write(file, wanted, 0o644)
        else:
            file.unlink()
    return changed


@contextlib.contextmanager
def services_stay_down() -> Iterator[None]:
    """Let no package start its service: a service starts after it has its configuration, not before.

    A policy that the host already has is put aside as it is, and back afterwards, also when the installation fails.
    """
    allow_services()  # a run that was killed may have left its policy
    if os.path.lexists(POLICY):
        POLICY.replace(_aside(POLICY))
    descriptor, temporary = tempfile.mkstemp(dir=POLICY.parent, prefix=".policy-rc.d-")
    with os.fdopen(descriptor, "wb") as file:
        file.write(OURS)
    Path(temporary).chmod(0o755)
    Path(temporary).replace(POLICY)
    try:
        yield
    finally:
        allow_services()


def _aside(path: Path) -> Path:
    """Where a file of the host's own waits while ours is in its place."""
    return Path(f"{path}.kept-by-holdfast")


def allow_services() -> None:
    """Take our policy away, and put the host's own back; nothing when ours is not in force."""
    ours = POLICY.is_file() and POLICY.read_bytes() == OURS
    if os.path.lexists(_aside(POLICY)) and (ours or not os.path.lexists(POLICY)):
        _aside(POLICY).replace(POLICY)
    elif ours:
        POLICY.unlink()


@contextlib.contextmanager
def in_place(files: Mapping[str, str]) -> Iterator[None]:
    """Let files be there that packages read while they are being installed: a path and its content each.

    What somebody else has there is put aside, and is back afterwards, for the bundle that takes its place to keep.
    """
    for path, content in files.items():
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        if os.path.lexists(path):
            Path(path).replace(_aside(Path(path)))
        Path(path).write_text(content, encoding="utf-8")
    try:
        yield
    finally:
        put_back(files)


def put_back(paths: Iterable[str]) -> None:
    """Put files of others back in their places; a run that was killed may have left them aside."""
    for path in map(Path, paths):
        if os.path.lexists(_aside(path)):
            _aside(path).replace(path)


def renew() -> None:
    """Fetch the package lists anew."""
    apt("update")
    os.utime(LISTS)  # apt itself leaves the time when no archive has news


def behind() -> bool:
    """Whether an archive was named after the lists were fetched.

    They may know a name nevertheless: the distribution has an older package of it, or quite another program.
    """
    files = [SOURCES / "sources.list", *(SOURCES / "sources.list.d").glob("*")]
    named = [file.stat().st_mtime for file in files if file.is_file()]
    return LISTS.is_dir() and max(named, default=0) > LISTS.stat().st_mtime


def install(names: list[str], *, check: bool) -> list[str]:
    """Install names and what they need; the package lists are renewed when they are older than the list of archives, or
    don't have a name.

    Returns the packages that were (with check: would be) set up. Raises Failed with what apt said.
    """
    wish = ["--no-install-recommends", "install", *names]
    if check:
        simulation = apt("--simulate", *wish, check=False)
        # It fails with package lists that are missing or old: a run would renew them first.
        return sorted(names) if simulation.status else planned(simulation.out)
    if behind():
        renew()
    with services_stay_down():
        # No simulation first: it costs twice as much CPU as apt's share of the installation.
        attempts = [apt(*wish, timeout=1800, check=False, offline=True)]
        if attempts[0].status:
            configure()
            # The lists may lack a name, or name files that the archive has replaced since.
            renew()
            attempts.append(apt(*wish, timeout=1800, check=False, offline=True))
    if Path("/run/systemd/system").is_dir():
        run(["systemctl", "daemon-reload"])
    if attempts[-1].status:
        raise Failed(f"apt can't install {', '.join(names)}: {attempts[-1].err.strip()[-2000:]}")
    return configured("".join(attempt.out for attempt in attempts))


def add_users(names: Sequence[str], *, check: bool) -> list[str]:
    """Make the system users that are missing, who can't log in, and their groups; their names. With check: those that
    would be made."""
    known = {kind: {name for name in names if _known(kind, name)} for kind in ("passwd", "group")}
    lacking = [name for name in names if not (name in known["passwd"] and name in known["group"])]
    for name in [] if check else lacking:
        if name not in known["group"]:
            run(["groupadd", "--system", name])
        if name in known["passwd"]:  # a vendor's package has made it without a group
            run(["usermod", "--append", "--groups", name, name])
        else:
            home = ["--home-dir", "/nonexistent", "--shell", "/usr/sbin/nologin"]
            run(["useradd", "--system", "--gid", name, *home, name])
    return lacking


def _known(kind: str, name: str) -> bool:
    return run(["getent", kind, name], check=False).status == 0


def configure() -> None:
    """Finish packages that a run which was killed left half done; apt asks for a person's hand then."""
    run(["dpkg", "--configure", "-a", "--force-confold", "--force-confdef"], env=QUIET, timeout=1800, check=False)
