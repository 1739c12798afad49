# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A call to a dead host times out, and a call to a slow host does not."""

from __future__ import annotations

import socket
import time

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host import ports
from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import deadline


@pytest.mark.parametrize("alive", [None, lambda: False])
def test_a_call_that_hangs_is_interrupted(alive):
    with pytest.raises(deadline.Expired), deadline.within(0.1, alive):
        time.sleep(60)


def test_a_host_that_accepts_connections_gets_more_time():
    probes = []
    with socket.create_server(("127.0.0.1", 0)) as server:
        address = server.getsockname()

        def alive():
            probes.append(ports.is_open(*address))
            return probes[0]

        with deadline.within(0.1, alive):
            while not probes:
                time.sleep(0.05)
    assert probes == [True]
    assert not ports.is_open(*address)
