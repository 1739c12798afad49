# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The firewall shares its network namespace with containers that bring their own `nft`, such as kube-proxy."""

from __future__ import annotations

import subprocess

import pytest

from tests.integration.conftest import RunningLab

#: The version in Debian 12, and in kube-proxy's image.
OLD_NFT = "v1.0.6"


def test_an_older_nft_can_read_the_rules(lab: RunningLab) -> None:
    if OLD_NFT not in subprocess.check_output(["nft", "--version"], text=True):
        pytest.skip(f"this machine's nft is not {OLD_NFT}")
    for host, container in lab.containers.items():
        argv = ["nsenter", f"--target={container.attrs['State']['Pid']}", "--net", "nft", "list", "ruleset"]
        assert "table inet holdfast" in subprocess.check_output(argv, text=True), host
