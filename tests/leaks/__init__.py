# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Search for leaked secret values in processes, output, logs and world-readable files.

Findings name the secret and the location. The value itself is never printed.
"""

from __future__ import annotations

import base64
import contextlib
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ansible.parsing.dataloader import DataLoader
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_private_key

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.vault_files import Passwords, VaultFiles
from tests.lab.running import RunningLab

from .sampler import READY

#: Host files that are searched regardless of permissions: logs and possible Ansible leftovers.
WRITTEN = "/var/log /tmp /var/tmp /root/.ansible /home/*/.ansible /root/.*_history /home/*/.*_history"
#: Directories that only packages write to. Only a full search includes them.
PACKAGED = ("/usr", "/var/lib/dpkg", "/var/lib/apt", "/var/cache/apt")

#: Password variables of etcdctl and redis-cli, used instead of arguments. Only root can read them in root's processes.
ACCEPTED = {("environ", 0, "ETCDCTL_USER"), ("environ", 0, "REDISCLI_AUTH")}

# The needles arrive on stdin, so they appear on no command line. Only root can read their file.
_JOURNAL = """
umask 077; export LC_ALL=C
needles=$(mktemp -p /run); trap 'rm -f "$needles"' EXIT; cat > "$needles"
search() { grep -aoFH --binary-files=text -f "$needles" "$@" || test $? = 1; }
journalctl --no-pager --quiet --all --output=export | search --label=journal - | sort -u
"""
_FILES = """
find WRITTEN -type f -print0 2> /dev/null | xargs -0 -r grep -aoFH -f "$needles" | sort -u
find / '(' -path /proc -o -path /sys -o -path /dev/pts PRUNE ')' -prune -o -type f -perm -o+r -print0 2> /dev/null \
    | xargs -0 -r grep -aoFHs -f "$needles" | sort -u
true
"""


def values(lab: RunningLab) -> dict[str, set[str]]:
    """Return every version of every secret of the lab's site, by path. Certificates are not secret."""
    store = VaultFiles(lab.lab.home / "secrets", Passwords(DataLoader(), str(lab.lab.home / "vault-password")))
    return {
        f"{owner}/{name}": set(secret.versions())
        for owner in store.owners()
        for name, secret in store.read(owner).items()
        if not name.endswith("_certificate")
    }


def needles(secrets: Mapping[str, Iterable[str]]) -> dict[str, str]:
    """Return the strings that would reveal a value, each mapped to its secret's path.

    These are the value itself, its base64 encoding in all three possible alignments, and its URL encoding. For a
    multiline key, each line that contains key material counts. A Kubernetes bootstrap token counts without its ID,
    which is public and stored apart.
    """
    patterns: dict[str, str] = {}
    for path, versions in secrets.items():
        for version in versions:
            value = re.sub(r"^[a-z0-9]{6}\.(?=[a-z0-9]{16}$)", "", version)
            data = value.encode()
            forms = _secret_lines(value) | {quote(value, safe="")}
            for shift in range(3):
                encoded = base64.b64encode(b"\0" * shift + data).decode()
                # The first and last characters include bits of the surrounding data.
                forms.add(encoded[(shift * 8 + 5) // 6 : (shift + len(data)) * 8 // 6])
            patterns |= dict.fromkeys((form for form in forms if len(form) >= 8), path)
    return patterns


def _secret_lines(value: str) -> set[str]:
    """Return the lines that contain secret material.

    All OpenSSH keys start alike (OpenSSH's PROTOCOL.key). Part of a private key is also in its certificate.
    """
    lines = {line for line in value.splitlines() if "-----" not in line and not line.startswith("b3BlbnNzaC1rZXkt")}
    try:
        key = load_pem_private_key(value.encode(), None)
    except ValueError:
        return lines
    public = key.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    return {line for line in lines if base64.b64decode(line) not in public}


@dataclass
class Watch:
    """A context manager that samples the processes of the lab's hosts and of the controller."""

    lab: RunningLab
    file: Path
    samples: list[dict[str, Any]] = field(default_factory=list, repr=False)
    _process: subprocess.Popen[bytes] | None = None

    def __enter__(self) -> Watch:
        sampler = Path(__file__).with_name("sampler.py")
        self._process = subprocess.Popen(
            [sys.executable, str(sampler), str(self.file), *pid_namespaces(self.lab)], stdin=subprocess.DEVNULL
        )
        deadline = time.monotonic() + 30
        while not (self.file.exists() and READY in self.file.read_text()):
            assert self._process.poll() is None, "the sampler exited"
            assert time.monotonic() < deadline, "the sampler wrote no output"
            time.sleep(0.05)
        return self

    def __exit__(self, *_: object) -> None:
        assert self._process is not None
        assert self._process.poll() is None, "the sampler exited prematurely"
        self._process.terminate()
        self._process.wait()
        self.samples = [json.loads(line) for line in self.file.read_text().splitlines() if f"{line}\n" != READY]
        self.file.unlink()


def pid_namespaces(lab: RunningLab) -> dict[str, str]:
    """Map each PID namespace to its host or to the controller."""
    names = {os.readlink("/proc/self/ns/pid"): "controller"}  # noqa: PTH115
    for name, container in lab.containers.items():
        current = container.client.containers.get(container.name)  # `make drill` replaces the spare host's container
        names[os.readlink(f"/proc/{current.attrs['State']['Pid']}/ns/pid")] = name  # noqa: PTH115
    return names


def in_processes(watch: Watch, needles: Mapping[str, str]) -> list[str]:
    """Find values in the command lines and environments of processes on the lab's hosts and on this machine.

    Fails if a host was never sampled, because an empty result would then prove nothing.
    """
    hosts = pid_namespaces(watch.lab)
    sampled = {hosts[sample["space"]] for sample in watch.samples}
    assert sampled == set(hosts.values()), f"no process was sampled on {sorted(set(hosts.values()) - sampled)}"
    return sorted(
        {
            f"{hosts[sample['space']]}: {_describe_process(sample, part)}: {path}"
            for sample in watch.samples
            for part in sample["parts"]
            for path in within(part, needles)
            if (sample["kind"], sample["user"], part.partition("=")[0]) not in ACCEPTED
        }
    )


def _describe_process(sample: Mapping[str, Any], part: str) -> str:
    if sample["kind"] == "cmdline":
        return f"cmdline of process {sample['pid']} ({Path(sample['parts'][0]).name[:40]})"
    return f"environ of process {sample['pid']} of user {sample['user']} ({part.partition('=')[0][:40]})"


def within(text: str, needles: Mapping[str, str]) -> set[str]:
    """Return the secrets that appear in a string."""
    return {path for needle, path in needles.items() if needle in text}


def on_hosts(lab: RunningLab, needles: Mapping[str, str], *, everything: bool) -> list[str]:
    """Find values in the journals, logs, Ansible leftovers and world-readable files of all hosts."""
    prune = "" if everything else " ".join(f"-o -path {path}" for path in PACKAGED)
    return _search(lab, lab.containers, _JOURNAL + _FILES.replace("WRITTEN", WRITTEN).replace("PRUNE", prune), needles)


def in_journals(lab: RunningLab, needles: Mapping[str, str]) -> list[str]:
    """Find values in the journals of the hosts that are running."""
    hosts = [host for host, container in lab.containers.items() if container.status == "running"]
    return _search(lab, hosts, _JOURNAL, needles)


def _search(lab: RunningLab, hosts: Iterable[str], script: str, needles: Mapping[str, str]) -> list[str]:
    def search(host: str) -> list[str]:
        output = lab.run(host, script, stdin="".join(f"{needle}\n" for needle in needles), timeout=600)
        pairs = (line.rsplit(":", 1) for line in output.splitlines())
        return [f"{host}: {location}: {needles.get(needle, '?')}" for location, needle in pairs]

    with ThreadPoolExecutor(2) as pool:
        return sorted({line for leaks in pool.map(search, hosts) for line in leaks})


def in_files(places: Iterable[Path], needles: Mapping[str, str]) -> list[str]:
    """Find values in files on the controller, searching directories recursively."""
    leaks = []
    for location in places:
        for file in sorted(location.rglob("*")) if location.is_dir() else [location]:
            with contextlib.suppress(OSError):
                if file.is_file():
                    text = file.read_bytes().decode(errors="replace")
                    leaks += [f"controller: {file}: {path}" for path in sorted(within(text, needles))]
    return leaks


@contextlib.contextmanager
def private_directory() -> Iterator[Path]:
    """Yield a temporary directory that only this user can access."""
    with tempfile.TemporaryDirectory(prefix="holdfast-leaks-") as directory:
        yield Path(directory)
