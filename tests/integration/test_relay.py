# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A drill's relay, in a real network namespace. This needs root, but no lab."""

from __future__ import annotations

import socket
import subprocess

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup.relay import relaying
from ansible_collections.holdfast.platform.plugins.module_utils._backup.sandbox import Sandbox


def test_only_the_relayed_port_leads_out_of_the_sandbox(tmp_path) -> None:
    argv = ["unshare", "--net", "sh", "-c", "ip link set lo up && echo ready && exec cat"]
    with (
        subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as anchor,
        socket.create_server(("127.0.0.1", 0)) as outside,
    ):
        assert anchor.stdout.readline() == b"ready\n"
        box = Sandbox("test", tmp_path, anchor.pid)
        outside.settimeout(10)
        with box.network(), relaying(8300, outside.getsockname(), box):
            with pytest.raises(ConnectionRefusedError):
                socket.create_connection(outside.getsockname())
            with socket.create_connection(("127.0.0.1", 8300), 10) as client, outside.accept()[0] as server:
                client.sendall(b"request")
                assert server.recv(100) == b"request"
                server.sendall(b"response")
                assert client.recv(100) == b"response"
