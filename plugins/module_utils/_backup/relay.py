# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let a drill's temporary server reach one address outside its sandbox."""

from __future__ import annotations

import select
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from .sandbox import Sandbox


def _forward(inner: socket.socket, target: tuple[str, int], box: Sandbox) -> None:
    with suppress(OSError), inner, box.host_network(), socket.create_connection(target, timeout=15) as outer:
        while True:
            for source in select.select([inner, outer], [], [])[0]:
                if not (data := source.recv(2**16)):
                    return
                (outer if source is inner else inner).sendall(data)


def _accept(listener: socket.socket, target: tuple[str, int], box: Sandbox) -> None:
    with suppress(OSError):  # the listener was shut down
        while True:
            threading.Thread(target=_forward, args=(listener.accept()[0], target, box), daemon=True).start()


@contextmanager
def relaying(port: int, target: tuple[str, int], box: Sandbox) -> Iterator[None]:
    """Forward a TCP port on the sandbox's loopback to a host and port. The caller must be in the sandbox's network."""
    with socket.create_server(("127.0.0.1", port)) as listener:
        threading.Thread(target=_accept, args=(listener, target, box), daemon=True).start()
        try:
            yield
        finally:
            listener.shutdown(socket.SHUT_RDWR)
