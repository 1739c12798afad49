# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting for a reload, with a real nginx."""

from __future__ import annotations

import os
import pwd
import signal
import socket
import subprocess
from http.client import HTTPConnection

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host import processes
from ansible_collections.holdfast.platform.plugins.module_utils._host.ports import is_open
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from tests.debian_tools import tool
from tests.waiting import eventually

HOST = "127.0.0.1"


class Nginx:
    def __init__(self, directory):
        self.directory = directory
        with socket.create_server((HOST, 0)) as free:
            self.port = free.getsockname()[1]
        self.configure("old")
        binary = tool("nginx", "nginx", location="usr/sbin")
        self.master = subprocess.Popen([binary, "-p", directory, "-c", "conf", "-e", "stderr"])

    def configure(self, text, *more_ports):
        paths = " ".join(f"{name}_temp_path {name};" for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        listen = " ".join(f"listen {HOST}:{port};" for port in (self.port, *more_ports))
        (self.directory / "conf").write_text(f"""daemon off; pid pid; user {pwd.getpwuid(os.getuid()).pw_name};
            worker_processes 2; events {{}}
            http {{ access_log off; {paths} server {{ {listen} return 200 {text}; }} }}""")

    def reload(self, timeout):
        with processes.reloading("nginx.service", self.master.pid, timeout):
            self.master.send_signal(signal.SIGHUP)

    def get(self):
        connection = HTTPConnection(HOST, self.port, timeout=60)
        connection.request("GET", "/", headers={"Connection": "close"})
        with connection.getresponse() as response:
            return response.read().decode()


@pytest.fixture
def nginx(tmp_path):
    server = Nginx(tmp_path)
    with server.master:
        try:
            eventually(lambda: is_open(HOST, server.port), 60, "nginx has started", 0.05)
            assert server.get() == "old"
            yield server
        finally:
            server.master.terminate()


def test_new_connections_get_the_new_configuration_while_an_old_one_is_open(nginx):
    with socket.create_connection((HOST, nginx.port), 60) as slow:
        slow.sendall(b"GET / HTTP/1.0\r\n")
        assert nginx.get() == "old"
        nginx.configure("new")
        nginx.reload(60)
        assert {nginx.get() for _ in range(20)} == {"new"}


def test_a_reload_that_the_master_rejects_fails(nginx):
    with socket.create_server((HOST, 0)) as taken:
        nginx.configure("new", taken.getsockname()[1])
        with pytest.raises(Failed, match=r"nginx\.service: the reload did not take effect"):
            nginx.reload(1)
        assert nginx.get() == "old"


def test_children_of_other_programs_may_keep_listening():
    with (
        socket.create_server((HOST, 0)) as listener,
        subprocess.Popen(["sleep", "60"], pass_fds=[listener.fileno()]) as child,
    ):
        with processes.reloading("other.service", os.getpid(), 0):
            pass
        assert child.poll() is None
        child.kill()
