# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find and install missing packages on a Debian-family host without starting any service."""

from __future__ import annotations

import contextlib
import glob
import os
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path

from . import durable
from .run import CommandResult, Failed, run
from .wait import REAL, Clock

# invoke-rc.d runs this script before it starts a service; exit status 101 forbids the start
# (https://people.debian.org/~hmh/invokerc.d-policyrc.d-specification.txt).
POLICY = Path("/usr/sbin/policy-rc.d")
DENY_POLICY = (
    b"#!/bin/sh\n# Holdfast installs packages: no service is started before it has its configuration.\nexit 101\n"
)
#: Paths that reveal a package change or an interrupted installation. See `result_cache`.
CACHE_DEPENDENCIES = ("/var/lib/dpkg/status", "/var/lib/dpkg/updates/", str(POLICY), f"{POLICY}.kept-by-holdfast")
#: The directories of apt's package lists and of its repository configuration.
LISTS, SOURCES = Path("/var/lib/apt/lists"), Path("/etc/apt")
# Seconds to wait for another package manager process. A new host starts its daily apt job immediately.
LOCK_TIMEOUT = 120
APT = [
    "apt-get",
    "-q",
    "-y",
    "-o",
    f"DPkg::Lock::Timeout={LOCK_TIMEOUT}",
    "-o",
    "Dpkg::Options::=--force-confold",
    "-o",
    "Dpkg::Options::=--force-confdef",
]
# needrestart must not restart anything, and its scan of all processes is not needed.
QUIET = {"DEBIAN_FRONTEND": "noninteractive", "NEEDRESTART_MODE": "l", "NEEDRESTART_SUSPEND": "1"}
# With this setting, systemctl only changes files, as in an image build. Maintainer scripts then cannot bypass the
# policy to start a service, and do not reload systemd two or three times each.
OFFLINE = {"SYSTEMD_OFFLINE": "1"}


def missing(names: Iterable[str], status: str) -> list[str]:
    """Return the names that are not installed, in their original order.

    status is the output of `dpkg-query -W -f '${db:Status-Abbrev} ${Package}\\n'`, where `ii ` and `hi ` mean installed
    (dpkg-query(1)). A name can include a version in apt syntax: `loki=3.*`.
    """
    installed = {line[3:].strip() for line in status.splitlines() if line[:2] in ("ii", "hi")}
    return [name for name in names if name.partition("=")[0] not in installed]


def planned(simulation: str) -> list[str]:
    """Return the sorted packages that `apt-get --simulate install` would install, from its `Inst name ...` lines."""
    return sorted({line.split()[1] for line in simulation.splitlines() if line.startswith("Inst ")})


def configured(output: str) -> list[str]:
    """Return the sorted packages that apt installed, from dpkg's `Setting up name:arch (version) ...` lines."""
    return sorted(set(re.findall(r"^Setting up ([^\s:]+)", output, re.MULTILINE)))


def parse_policy(text: str) -> dict[str, tuple[str, str]]:
    """Parse the output of `apt-cache policy` into {name: (installed, candidate)}, with '' for (none)."""
    policy: dict[str, tuple[str, str]] = {}
    name, installed = "", ""
    for line in text.splitlines():
        key, _, value = line.strip().partition(": ")
        if line and not line[0].isspace():
            name = line.rstrip(":")
        elif key == "Installed":
            installed = "" if value == "(none)" else value
        elif key == "Candidate":
            policy[name] = (installed, "" if value == "(none)" else value)
    return policy


def apt(
    *arguments: str, timeout: float = 600, check: bool = True, offline: bool = False, clock: Clock = REAL
) -> CommandResult:
    """Run apt-get as `run` does, retrying while another process holds an apt lock.

    apt itself waits only for the dpkg lock, and fails immediately on the lists and archives locks.
    offline: keep maintainer scripts away from the running systemd. The caller reloads systemd afterward.
    """
    environment = {**QUIET, **OFFLINE} if offline else QUIET
    deadline = clock.now() + LOCK_TIMEOUT
    while True:
        result = run([*APT, *arguments], env=environment, timeout=timeout, check=False, proxies=True)
        if "Could not get lock" not in result.err or clock.now() >= deadline:
            break
        clock.sleep(2)
    if check and result.status:
        raise Failed(f"apt-get {' '.join(arguments)}: exit status {result.status}: {result.err.strip()[-2000:]}")
    return result


def check_data_version(files: str, version: str, key: str) -> bool:
    """Check that existing data is compatible with `version`, and return whether the host has data for the service.

    Raises Failed if a file matching `files` contains a different version than the variable `key` requests. Also raises
    if its directory is a mount point without data, because the service creates and replaces that directory itself.
    """
    paths = sorted(glob.glob(files))  # noqa: PTH207 - the pattern is absolute
    for directory in glob.glob(str(Path(files).parent)):  # noqa: PTH207
        if os.path.ismount(directory) and not Path(directory, Path(files).name).exists():
            remedy = f"mount that disk at {files.partition('/*')[0]}"
            raise Failed(
                f"{directory} is a mount point and cannot be a new data directory; nothing was changed: {remedy}"
            )
    for path in paths:
        data_version = Path(path).read_text(encoding="utf-8").strip()
        if data_version != version:
            raise Failed(
                f"{key} is {version}, but {path} contains {data_version}: packages of a different major version cannot "
                f"use this data; nothing was changed. Set {key}: {data_version}; for a major upgrade, see "
                "docs/operations/upgrade.md"
            )
    return bool(paths)


def read_missing(names: list[str]) -> list[str]:
    """Query dpkg for the names that are not installed. Raises Failed on a host without dpkg."""
    package_names = [name.partition("=")[0] for name in names]
    result = run(["dpkg-query", "-W", "-f", "${db:Status-Abbrev} ${Package}\n", *package_names], check=False)
    return missing(names, result.out)


def read_versions(names: Sequence[str]) -> dict[str, str]:
    """Return the version of each package that is installed, or that an interrupted run has unpacked."""
    package_names = [name.partition("=")[0] for name in names]
    result = run(["dpkg-query", "-W", "-f", "${db:Status-Status} ${Package} ${Version}\n", *package_names], check=False)
    rows = [line.split() for line in result.out.splitlines()]
    return {row[1]: row[2] for row in rows if row[0] not in ("not-installed", "config-files")}


def refuse_conflicts(conflicts: Mapping[str, str]) -> None:
    """Raise Failed if any of these packages, given as {name: consequence}, is installed."""
    absent = read_missing(list(conflicts)) if conflicts else []
    if problems := [f"{name} is installed: {reason}" for name, reason in conflicts.items() if name not in absent]:
        raise Failed("nothing was changed: " + "; ".join(problems))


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
        content = preferences(name, str(version)) if version else ""
        if content == (file.read_text(encoding="utf-8") if file.exists() else ""):
            continue
        changed.append(name)
        if check:
            continue
        if content:
            durable.write(file, content, 0o644)
        else:
            file.unlink()
    return changed


@contextlib.contextmanager
def prevent_service_starts() -> Iterator[None]:
    """Prevent packages from starting their services, which must be configured first.

    An existing policy-rc.d is moved aside and restored afterward, even if the installation fails.
    """
    allow_services()  # a killed run may have left our policy in place
    if os.path.lexists(POLICY):
        POLICY.replace(_saved_path(POLICY))
    durable.write(POLICY, DENY_POLICY.decode(), 0o755)
    try:
        yield
    finally:
        allow_services()


def _saved_path(path: Path) -> Path:
    """Return the path where the host's original file is kept while ours replaces it."""
    return Path(f"{path}.kept-by-holdfast")


def allow_services() -> None:
    """Remove our policy and restore the host's original one. Does nothing if our policy is not in place."""
    is_our_policy = POLICY.is_file() and POLICY.read_bytes() == DENY_POLICY
    if os.path.lexists(_saved_path(POLICY)) and (is_our_policy or not os.path.lexists(POLICY)):
        _saved_path(POLICY).replace(POLICY)
    elif is_our_policy:
        POLICY.unlink()


@contextlib.contextmanager
def preinstall_files(files: Mapping[str, str]) -> Iterator[None]:
    """Write the files, given as {path: content}, that packages read during installation.

    An existing file is moved aside and restored afterward, so that the bundle that replaces it can save the original.
    """
    for path, content in files.items():
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        if os.path.lexists(path):
            Path(path).replace(_saved_path(Path(path)))
        Path(path).write_text(content, encoding="utf-8")
    try:
        yield
    finally:
        restore_originals(files)


def restore_originals(paths: Iterable[str]) -> None:
    """Restore the original files that were moved aside, including those that a killed run left behind."""
    for path in map(Path, paths):
        if os.path.lexists(_saved_path(path)):
            _saved_path(path).replace(path)


def update_lists() -> None:
    """Update the package lists."""
    apt("update")
    os.utime(LISTS)  # apt does not update the mtime if no repository has changed


def lists_are_stale() -> bool:
    """Return whether the repository configuration changed after the package lists were last updated.

    Stale lists may still contain a name: the distribution may have an older version or an unrelated package.
    """
    files = [SOURCES / "sources.list", *(SOURCES / "sources.list.d").glob("*")]
    modified = [file.stat().st_mtime for file in files if file.is_file()]
    return LISTS.is_dir() and max(modified, default=0) > LISTS.stat().st_mtime


def install(names: list[str], *, check: bool) -> list[str]:
    """Install packages and their dependencies.

    The package lists are updated if they are older than the repository configuration or lack a requested name.
    Returns the packages that were installed, or would be in check mode. Raises Failed with apt's error output.
    """
    arguments = ["--no-install-recommends", "install", *names]
    if check:
        simulation = apt("--simulate", *arguments, check=False)
        # The simulation fails if the package lists are missing or stale. A real run would update them first.
        return sorted(names) if simulation.status else planned(simulation.out)
    if lists_are_stale():
        update_lists()
    with prevent_service_starts():
        # Do not simulate first: that costs twice as much CPU as apt's share of the installation.
        attempts = [apt(*arguments, timeout=1800, check=False, offline=True)]
        if attempts[0].status:
            configure()
            # The lists may lack a name, or refer to files that the repository has since replaced.
            update_lists()
            attempts.append(apt(*arguments, timeout=1800, check=False, offline=True))
    if Path("/run/systemd/system").is_dir():
        run(["systemctl", "daemon-reload"])
    if attempts[-1].status:
        raise Failed(f"apt cannot install {', '.join(names)}: {attempts[-1].err.strip()[-2000:]}")
    return configured("".join(attempt.out for attempt in attempts))


def add_users(names: Sequence[str], *, check: bool) -> list[str]:
    """Create missing no-login system users and their groups. Returns the names that were, or would be, created."""
    existing = {kind: {name for name in names if _account_exists(kind, name)} for kind in ("passwd", "group")}
    missing_users = [name for name in names if not (name in existing["passwd"] and name in existing["group"])]
    for name in [] if check else missing_users:
        if name not in existing["group"]:
            run(["groupadd", "--system", name])
        if name in existing["passwd"]:  # a vendor package created the user without a group
            run(["usermod", "--append", "--groups", name, name])
        else:
            home = ["--home-dir", "/nonexistent", "--shell", "/usr/sbin/nologin"]
            run(["useradd", "--system", "--gid", name, *home, name])
    return missing_users


def _account_exists(kind: str, name: str) -> bool:
    return run(["getent", kind, name], check=False).status == 0


def configure() -> None:
    """Configure the packages that a killed run left half installed. apt would otherwise require manual intervention."""
    run(["dpkg", "--configure", "-a", "--force-confold", "--force-confdef"], env=QUIET, timeout=1800, check=False)
