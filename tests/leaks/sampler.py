# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Record the command lines and environments of processes in the given PID namespaces, until terminated.

Run it as root: `sampler.py FILE NAMESPACE...`, with namespaces such as pid:[4026531836]. It also sees processes in
containers. It writes one JSON line for each new command line or environment, with the keys space, pid, user, kind and
parts. A process is sampled as soon as it appears, as often as possible while it is new, and then ten times per second,
because it may exec another binary. Only root can read FILE, since it contains any leaked secrets.
"""

from __future__ import annotations

import json
import os
import signal
import sys
import time
from types import FrameType

#: Written after every process that existed at startup has been sampled.
READY = "{}\n"
PAUSE = 0.003
NEW_PROCESS_SECONDS = 0.5
RESAMPLE_SECONDS = 0.1


def main(file: str, *namespaces: str) -> None:
    signals: list[int] = []

    def on_signal(number: int, _frame: FrameType | None) -> None:
        signals.append(number)

    signal.signal(signal.SIGTERM, on_signal)
    os.nice(-10)  # catch short-lived processes even on a busy machine
    own_pid = os.getpid()
    known: dict[int, tuple[float, float, str]] = {}  # first and last seen, namespace
    seen: set[int] = set()
    with os.fdopen(os.open(file, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w", buffering=1) as out:
        while not signals:
            pids = {int(name) for name in os.listdir("/proc") if name.isdigit()}  # noqa: PTH208 - runs hundreds of times per second
            now = time.monotonic()
            start = not known
            for pid in known.keys() - pids:
                del known[pid]
            for pid in pids - {own_pid}:
                first, last, space = known.get(pid, (now, now - RESAMPLE_SECONDS, ""))
                if now - first > NEW_PROCESS_SECONDS and (space not in namespaces or now - last < RESAMPLE_SECONDS):
                    continue
                try:
                    space = space or os.readlink(f"/proc/{pid}/ns/pid")  # noqa: PTH115
                    for kind in ("cmdline", "environ") if space in namespaces else ():
                        with open(f"/proc/{pid}/{kind}", "rb", buffering=0) as stream:  # noqa: PTH123
                            text = stream.read()
                        if text and (key := hash((space, kind, text))) not in seen:
                            seen.add(key)
                            parts = text.decode(errors="replace").rstrip("\0").split("\0")
                            user = os.stat(f"/proc/{pid}").st_uid  # noqa: PTH116
                            sample = {"space": space, "pid": pid, "user": user, "kind": kind, "parts": parts}
                            out.write(json.dumps(sample) + "\n")
                except OSError:
                    continue  # the process has exited
                known[pid] = (first, now, space)
            if start:
                out.write(READY)
            time.sleep(PAUSE)


if __name__ == "__main__":
    main(*sys.argv[1:])
