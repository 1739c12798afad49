# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rollback timer, which undoes a transaction on the host unless the controller confirms it.

The engine is copied next to the bundle's state, so the timer needs neither the controller nor Ansible, and runs the
same code that wrote the journal. The timer and service are enabled unit files, so they survive a reboot.
"""

from __future__ import annotations

import contextlib
import importlib
import shutil
import subprocess
import sys
from pathlib import Path

from .plan import Refused
from .store import Store

UNITS = Path("/etc/systemd/system")
MODULES = ("diff", "engine", "files", "plan", "sandbox", "store", "watch", "wire")

SERVICE = """\
[Unit]
Description=Roll back the unconfirmed change to bundle {name}
ConditionPathExists={journal}

[Service]
Type=oneshot
ExecStart={python} -B {program} {name} {txid}
Restart=on-failure
RestartSec=5s
"""

TIMER = """\
[Unit]
Description=Roll back bundle {name} unless the change is confirmed

[Timer]
OnActiveSec={seconds}s
AccuracySec=1s

[Install]
WantedBy=timers.target
"""

SCRIPT = """\
import sys

sys.path.insert(0, {directory!r})
from engine.engine import take_back

take_back(sys.argv[1], sys.argv[2])
"""


def unit(name: str) -> str:
    return f"holdfast-bundle-{name}"


def arm(store: Store, txid: str, seconds: int) -> None:
    """Start the timer. Raises Refused if the host does not run systemd, or OSError."""
    if not Path("/run/systemd/system").is_dir():
        raise Refused("confirm_within requires a host that runs systemd; nothing was changed.")
    engine = store.watch / "engine"
    engine.mkdir(mode=0o700, parents=True, exist_ok=True)
    (engine / "__init__.py").write_text("")
    for name in MODULES:
        module = importlib.import_module(f".{name}", __package__)
        loader = getattr(module, "__loader__")  # noqa: B009 - both the zip and the directory loader have get_source
        (engine / f"{name}.py").write_text(loader.get_source(module.__name__), encoding="utf-8")
    script = store.watch / "take_back.py"
    script.write_text(SCRIPT.format(directory=str(store.watch)), encoding="utf-8")
    fields = {
        "name": store.name, "txid": txid, "seconds": seconds, "python": sys.executable, "program": script,
        "journal": store.directory / "journal.json",
    }  # fmt: skip
    for suffix, text in (("service", SERVICE), ("timer", TIMER)):
        path = UNITS / f"{unit(store.name)}.{suffix}"
        path.write_text(text.format(**fields), encoding="utf-8")
        path.chmod(0o644)
    _systemctl("enable", "--now", f"{unit(store.name)}.timer")  # this reloads systemd before starting the timer


def disarm(store: Store) -> None:
    """Stop the timer and remove its files. Does nothing if there is no timer."""
    paths = [UNITS / f"{unit(store.name)}.{suffix}" for suffix in ("timer", "service")]
    if any(path.exists() for path in paths):
        # If the timer cannot be stopped, it finds no journal and does nothing.
        with contextlib.suppress(Refused):
            _systemctl("disable", "--now", "--no-reload", f"{unit(store.name)}.timer")
        for path in paths:
            path.unlink(missing_ok=True)
        with contextlib.suppress(Refused):
            _systemctl("daemon-reload")
    shutil.rmtree(store.watch, ignore_errors=True)


def _systemctl(*arguments: str) -> None:
    argv: list[str] = ["systemctl", "--quiet", *arguments]
    result = subprocess.run(argv, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False, timeout=60)
    if result.returncode:
        raise Refused(f"`{' '.join(argv)}` failed: {result.stdout.decode(errors='replace').strip()}")
