# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real nginx hides the single sign-on session from backends."""

from __future__ import annotations

import re
import socket
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from tests.debian_tools import tool
from tests.waiting import eventually

TEMPLATE = Path(__file__).parents[3] / "roles/nginx/templates/etc/nginx/nginx.conf.j2"


@pytest.fixture(scope="module")
def address():
    """Yield the socket of an nginx that responds with the cookies that a backend would get."""
    maps = "".join(re.findall(r"(?s)map \S+ \$\w+_cookies .*?\n    }", TEMPLATE.read_text()))
    paths = " ".join(f"{name}_temp_path {name};" for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    nginx = tool("nginx", "nginx", location="usr/sbin")
    with TemporaryDirectory() as directory:
        Path(directory, "conf").write_text(f"""daemon off; master_process off; pid pid; events {{}}
            http {{ access_log off; {paths} {maps}
                server {{ listen unix:{directory}/socket; return 200 $other_cookies; }} }}""")
        with subprocess.Popen([nginx, "-p", directory, "-c", "conf", "-e", "stderr"]) as server:
            try:
                eventually(Path(directory, "pid").exists, 60, "nginx has started", 0.05)
                yield f"{directory}/socket"
            finally:
                server.kill()


@pytest.mark.parametrize(
    ("sent", "forwarded"),
    [
        ("a=1; b=2", "a=1; b=2"),
        ("__Host-holdfast=s", ""),
        ("__Host-holdfast=s; a=1", "a=1"),
        ("a=1; __Host-holdfast=s; b=2", "a=1; b=2"),
        ("a=1; __Host-holdfast_0=s; __Host-holdfast_1=t; __Host-holdfast_2=u; b=2", "a=1; b=2"),
        ("__Host-holdfast=old; a=1; __Host-holdfast_0=s;__Host-holdfast_1=t; b=2", "a=1; b=2"),
        ("__Host-holdfast_0=s; a=1; __Host-holdfast_1=t; b=2; __Host-holdfast_2=u; c=3", "a=1; c=3"),
        ("a=__Host-holdfast=1; __Host-holdfast=s", "a=__Host-holdfast=1"),
    ],
)
def test_a_backend_gets_no_part_of_the_session(address, sent, forwarded):
    with socket.socket(socket.AF_UNIX) as client, client.makefile() as response:
        client.settimeout(60)
        client.connect(address)
        client.sendall(f"GET / HTTP/1.0\r\nCookie: {sent}\r\n\r\n".encode())
        assert response.read().split("\n\n")[1].lstrip("; ") == forwarded
