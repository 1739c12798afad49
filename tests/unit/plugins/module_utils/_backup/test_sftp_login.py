# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup.sftp_login import parse_result
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import CommandResult, Failed

NAME = "etcd at backup-a1"


@pytest.mark.parametrize(
    ("status", "stderr", "reason"),
    [
        (0, "", ""),
        (0, "Warning: something\n", ""),
        (
            255,
            "backup-etcd@10.77.1.51: Permission denied (publickey).\r\n",
            "backup-etcd@10.77.1.51: Permission denied (publickey).",
        ),
        (
            255,
            "@@@@\r\nIT IS POSSIBLE THAT\r\nHost key verification failed.\r\n",
            "Host key verification failed.",
        ),
    ],
)
def test_judge_extracts_the_refusal_reason_from_ssh_output(status: int, stderr: str, reason: str) -> None:
    assert parse_result(NAME, CommandResult(status, "", stderr)) == reason


@pytest.mark.parametrize(
    "stderr",
    ["", "ssh: connect to host 10.77.1.51 port 2222: Connection refused\r\n", "Load key: Permission denied\r\n"],
)
def test_ssh_failure_that_is_not_a_login_refusal_raises(stderr: str) -> None:
    with pytest.raises(Failed, match="etcd at backup-a1: ssh exited with status 255, output: "):
        parse_result(NAME, CommandResult(255, "", stderr))
