# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detection of SSH jump hosts, from command-line arguments and from ssh configuration files."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._ssh.jumps import candidate_hosts, resolve_hops
from ansible_collections.holdfast.platform.plugins.plugin_utils._ssh.jumps import effective_config as effective


@pytest.mark.parametrize(
    ("text", "hosts"),
    [
        ("", set()),
        ("-o ControlMaster=auto -o UserKnownHostsFile=/home/ada/known_hosts bastion", set()),
        ("-J bastion", {"bastion"}),
        ("-Jada@bastion:2222,10.0.0.1", {"bastion", "10.0.0.1"}),
        ("-o ProxyJump=ada@[fd00::1]:22", {"fd00::1"}),
        ("proxyjump ada@bastion", {"bastion"}),
        ("proxyusefdpass no", set()),
        ('-o ProxyCommand="ssh -W %h:%p -q ada@bastion"', {"bastion"}),
        ("-oProxyCommand='ssh bastion nc %h %p'", {"bastion"}),
    ],
)
def test_jump_hosts_are_parsed_from_ssh_arguments(text: str, hosts: set[str]) -> None:
    assert candidate_hosts(text) & {"bastion", "10.0.0.1", "fd00::1"} == hosts


CONFIG = """
Host inner
  HostName 10.0.2.11
  ProxyJump gate
Host gate
  HostName 10.0.1.11
  ProxyCommand ssh -W %h:%p outer.example.org
"""


def test_chained_jump_hosts_are_resolved_from_ssh_config(tmp_path: Path) -> None:
    config = tmp_path / "config"
    config.write_text(CONFIG, encoding="utf-8")

    def effective_config(argv: list[str]) -> str:
        return effective([argv[0], "-F", str(config), *argv[1:]])

    jump_hosts = resolve_hops([["ssh", "inner"], ["ssh", "other"]], effective_config)
    assert {"gate", "10.0.1.11", "outer.example.org"} <= jump_hosts
    assert not {"inner", "10.0.2.11", "other"} & jump_hosts
