# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Fixtures for a real lab host over SSH, and for applying a bundle there with the bare engine or ansible-playbook."""

from __future__ import annotations

import base64
import hashlib
import io
import json
import os
import shlex
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.waiting import eventually

CHECKOUT = Path(__file__).parents[3]
BIN = Path(sys.executable).parent
LAB = os.environ.get("HOLDFAST_LAB") or "holdfast"
HOST = os.environ.get("HOLDFAST_HOST") or "app-c1"
ENGINE = "/var/lib/holdfast-test"
TREE = "/etc/holdfast-test"
BOOT = "/proc/sys/kernel/random/boot_id"


@dataclass(frozen=True)
class Host:
    """A host of the lab."""

    name: str
    ssh: list[str]
    variables: dict[str, Any]

    def run(self, command: str, stdin: bytes | None = None, *, check: bool = True, timeout: int = 120) -> str:
        """Run a shell command as root and return its output. Raises AssertionError on failure if `check` is set."""
        process = subprocess.run(
            [*self.ssh, "sudo", "sh", "-c", shlex.quote(command)],
            input=stdin,
            stdin=subprocess.DEVNULL if stdin is None else None,
            capture_output=True,
            timeout=timeout,
            check=False,
        )
        assert not check or process.returncode == 0, f"{command}: {process.stdout.decode()}{process.stderr.decode()}"
        return process.stdout.decode()

    def run_when_sleeping(self, seconds: int, command: str) -> None:
        """Run a command in the background as soon as something on the host executes `sleep` with that many seconds."""
        asleep = f"timeout 120 sh -c 'until pgrep -fx \"sleep {seconds}\"; do sleep 0.1; done'"
        self.run(f"({asleep} && {{ {command}; }}) > /dev/null 2>&1 &")

    def connect(self) -> None:
        subprocess.run(
            [*self.ssh, "-MNf"], check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, timeout=15
        )

    def disconnect(self) -> None:
        """Close the shared connection. ssh reports success just before its socket is removed, so repeat until then."""
        while subprocess.run([*self.ssh, "-O", "exit"], check=False, capture_output=True).returncode == 0:
            pass

    def reboot(self) -> None:
        """Reboot the host and wait until it is back."""
        boot = self.read(BOOT)

        def restarted() -> bool:
            self.disconnect()
            self.connect()
            return self.read(BOOT) != boot

        self.run("systemctl reboot", check=False)
        eventually(restarted, 90, f"{self.name} is up again")

    def driver(self, action: str, payload: Mapping[str, Any]) -> Any:
        return json.loads(self.run(f"python3 {ENGINE}/driver.py {action}", json.dumps(payload).encode()))

    def read(self, path: str) -> str:
        return self.run(f"cat {path}")

    def write(self, path: str, text: str) -> None:
        self.run(f"cat > {path}", text.encode())

    def snapshot(self, tree: str = TREE) -> dict[str, list[Any]]:
        entries: dict[str, list[Any]] = self.driver("snapshot", {"tree": tree})
        return entries


@pytest.fixture(scope="session")
def host() -> Iterator[Host]:
    """One lab host with the engine and the driver installed. Starts the lab if it is not running."""
    subprocess.run([sys.executable, "-m", "tests.lab", "up"], cwd=CHECKOUT, check=True, capture_output=True)
    listing = subprocess.run(
        [BIN / "ansible-inventory", "-i", "inventories/lab", "--host", HOST],
        cwd=CHECKOUT,
        check=True,
        capture_output=True,
        env={**os.environ, "HOLDFAST_LAB": LAB},
    )
    variables = json.loads(listing.stdout)
    ssh = ["ssh", "-i", variables["ansible_ssh_private_key_file"], *shlex.split(variables["ansible_ssh_extra_args"])]
    directory = tempfile.mkdtemp()
    ssh += ["-o", f"ControlPath={directory}/s"]
    login = f"{variables['ansible_user']}@{variables['ansible_host']}"
    lab_host = Host(HOST, [*ssh, login], {key: value for key, value in variables.items() if key.startswith("ansible_")})
    lab_host.connect()
    archive = io.BytesIO()
    with tarfile.open(fileobj=archive, mode="w") as tar:
        tar.add(Path(__file__).with_name("driver.py"), "driver.py")
        tar.addfile(tarfile.TarInfo("engine/__init__.py"))
        for module in (CHECKOUT / "plugins/module_utils/_bundle").glob("[a-z]*.py"):
            tar.add(module, f"engine/{module.name}")
    lab_host.run(f"rm -rf {ENGINE}; mkdir -p {ENGINE} && tar -C {ENGINE} -x", archive.getvalue())
    yield lab_host
    lab_host.disconnect()
    Path(directory).rmdir()


@pytest.fixture(autouse=True)
def _clean(host: Host) -> Iterator[None]:
    """Remove test bundles and their files before and after each test."""
    state = "/var/lib/holdfast/bundles/test"
    cleanup = (
        f"exec 2>/dev/null; systemctl disable -q --now holdfast-bundle-test.timer; umount {TREE}/* {state};"
        "nft delete table inet holdfast_test;"
        f"rm -rf {TREE} {state}* /var/lib/holdfast/kept /etc/systemd/system/holdfast-bundle-test.*; mkdir {TREE}"
    )
    host.run(cleanup)
    yield
    host.run(cleanup)


# -- the bare engine ---------------------------------------------------------------------------------------------------
@dataclass
class Bundle:
    """The engine on the host, called as the action plugin calls it. Each apply is compared with a check mode run."""

    host: Host
    name: str = "test"
    checked: list[dict[str, Any]] = field(default_factory=list)

    def apply(
        self,
        files: Mapping[str, str | bytes | dict[str, Any]],
        *,
        directories: Mapping[str, dict[str, Any]] | None = None,
        validate: list[list[str]] | None = None,
        check_first: bool = True,
        check_only: bool = False,
        diff: bool = False,
        keep: int = 5,
        **request: Any,
    ) -> dict[str, Any]:
        contents, file_specs = {}, {}
        for path, spec in files.items():
            settings = dict(spec) if isinstance(spec, dict) else {"content": spec}
            content = settings.pop("content")
            data = content.encode() if isinstance(content, str) else content
            digest = hashlib.sha256(data).hexdigest()
            contents[digest] = base64.b64encode(data).decode()
            file_specs[path] = {**file_spec(**settings), "sha256": digest, "size": len(data)}
        manifest = {
            "files": file_specs,
            "directories": {path: file_spec(**{"mode": 0o755, **spec}) for path, spec in (directories or {}).items()},
            "validate": validate or [],
            "keep": keep,
        }
        request = {"op": "apply", "manifest": manifest, **request}
        return self.send(request, contents, check_first=check_first, check_only=check_only, diff=diff)

    def send(
        self,
        request: dict[str, Any],
        contents: Mapping[str, str] | None = None,
        *,
        check_first: bool = True,
        check_only: bool = False,
        diff: bool = False,
    ) -> dict[str, Any]:
        payload = {"request": {"name": self.name, **request}, "contents": contents or {}, "diff": diff}
        if check_only or not check_first:
            return dict(self.host.driver("call", {**payload, "check": check_only}))
        response = self.host.driver("check_and_apply", {**payload, "tree": TREE})
        predicted, real = response["predicted"], response["real"]
        assert not response["check_touched"], "check mode modified the host"
        for key in ("changed", "paths", "effects", "effect", "drift", "diff", "refused", "validation"):
            assert predicted.get(key) == real.get(key), f"check mode and the run differ in {key}"
        assert response["run_touched"] == bool(real.get("changed")), "changed does not match the actual changes"
        return dict(real)

    def roll_back(self, generation: int | None = None) -> dict[str, Any]:
        return self.send({"op": "roll_back", "generation": generation})


def file_spec(
    mode: int = 0o644,
    owner: str = "root",
    group: str = "root",
    unit: str | None = None,
    effect: str = "none",
    **optional: str,
) -> dict[str, Any]:
    return {"owner": owner, "group": group, "mode": mode, "unit": unit, "effect": effect, **optional}


@pytest.fixture
def bundle(host: Host) -> Bundle:
    return Bundle(host)


# -- ansible-playbook --------------------------------------------------------------------------------------------------
@dataclass
class Project:
    """A directory with one role, `demo`, and a play that applies its bundle to the host."""

    directory: Path
    host: Host

    def file(self, name: str, data: str | bytes) -> None:
        path = self.directory / "roles" / "demo" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(data.encode() if isinstance(data, str) else data)

    def play(
        self,
        *arguments: str,
        executable: Path = BIN / "ansible-playbook",
        variables: Mapping[str, Any] | None = None,
        **options: Any,
    ) -> Run:
        """Run the play, passing `options` to the bundle task."""
        task = {"name": "Apply", "holdfast.platform.bundle": {"name": "test", **options}, "register": "result"}
        self.file("tasks/main.yml", yaml.safe_dump([task]))
        play = {"hosts": HOST, "become": True, "gather_facts": False, "roles": ["demo"], "vars": dict(variables or {})}
        (self.directory / "play.yml").write_text(yaml.safe_dump([play]))
        inventory = {"all": {"hosts": {HOST: self.host.variables}}}  # static, so any ansible-core can read it
        (self.directory / "hosts.yml").write_text(yaml.safe_dump(inventory))
        report = self.directory / "report.json"
        report.unlink(missing_ok=True)
        environment = {
            **os.environ,
            "HOLDFAST_LAB": LAB,
            "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"),
            "ANSIBLE_ROLES_PATH": str(self.directory / "roles"),
            "ANSIBLE_CALLBACK_PLUGINS": str(Path(__file__).parent / "callback"),
            "ANSIBLE_CALLBACKS_ENABLED": "keep_results",
            "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",
            "KEEP_RESULTS": str(report),
        }
        process = subprocess.run(
            [executable, "-i", self.directory / "hosts.yml", self.directory / "play.yml", *arguments],
            cwd=CHECKOUT,
            env=environment,
            capture_output=True,
            text=True,
            check=False,
            timeout=180,
        )
        result = json.loads(report.read_text()) if report.exists() else {}
        return Run(process.returncode, process.stdout + process.stderr, result)


@dataclass(frozen=True)
class Run:
    """The output of a play and the result of its last task."""

    code: int
    output: str
    result: dict[str, Any]


@pytest.fixture
def project(tmp_path: Path, host: Host) -> Project:
    return Project(tmp_path, host)
