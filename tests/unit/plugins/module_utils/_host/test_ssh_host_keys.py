# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import CommandResult
from ansible_collections.holdfast.platform.plugins.module_utils._host.ssh_host_keys import (
    Generations,
    handshake_error,
    local_endpoint,
    obsolete_keys,
    select_key_files,
)

FIRST = ["/etc/ssh/ssh_host_rsa_key", "/etc/ssh/ssh_host_ed25519_key"]
ONE, TWO = ([f"/etc/ssh/holdfast/{name}/ssh_host_ed25519_key"] for name in ("one", "two"))


@pytest.mark.parametrize(
    ("listed", "generated", "wanted", "expected"),
    [
        pytest.param(FIRST, {}, Generations("zero"), {"zero": FIRST}, id="never rotated"),
        pytest.param(FIRST, {"one": ONE}, Generations("zero", next="one"), {"zero": FIRST, "one": ONE}, id="generated"),
        pytest.param(
            [*FIRST, *ONE], {"one": ONE}, Generations("zero", next="one"), {"zero": FIRST, "one": ONE}, id="added"
        ),
        pytest.param(
            [*FIRST, *ONE],
            {"one": ONE},
            Generations("one", previous="zero"),
            {"one": ONE, "zero": FIRST},
            id="switched",
        ),
        pytest.param([*ONE, *FIRST], {"one": ONE}, Generations("one"), {"one": ONE}, id="retired"),
        pytest.param(
            [*ONE, *FIRST],
            {"one": ONE},
            Generations("zero", previous="one"),
            {"zero": FIRST, "one": ONE},
            id="rolling back",
        ),
        pytest.param([*FIRST, *ONE], {"one": ONE}, Generations("zero"), {"zero": FIRST}, id="rolled back"),
        pytest.param(
            ONE,
            {"one": ONE, "two": TWO},
            Generations("one", next="two"),
            {"one": ONE, "two": TWO},
            id="second rotation",
        ),
        pytest.param(ONE, {"one": ONE}, Generations("two"), {"two": ONE}, id="host missed a rotation"),
        pytest.param(FIRST, {}, Generations("two", previous="one"), {"two": FIRST}, id="host added during a rotation"),
        pytest.param([], {}, Generations("zero"), {}, id="no sshd yet"),
    ],
)
def test_key_files_are_assigned_to_generations_in_sshd_order(
    listed: list[str], generated: dict[str, list[str]], wanted: Generations, expected: dict[str, list[str]]
) -> None:
    found = select_key_files(listed, generated, wanted)
    assert found == expected
    assert list(found) == list(expected)  # sshd presents the first key of each type


def test_keys_not_listed_by_sshd_are_selected_for_removal() -> None:
    assert obsolete_keys([*FIRST, *ONE], ONE) == sorted(FIRST)
    assert obsolete_keys(ONE, [*FIRST, *ONE]) == []


@pytest.mark.parametrize(
    ("stderr", "expected"),
    [
        ("nobody@10.77.1.11: Permission denied (publickey).", ""),
        ("Host key verification failed.", "Host key verification failed."),
        (
            "ssh: connect to host 10.77.1.11 port 22:\nConnection refused",
            "ssh: connect to host 10.77.1.11 port 22: Connection refused",
        ),
        ("", "ssh exited with 255"),
    ],
)
def test_host_key_is_verified_when_ssh_reports_permission_denied(stderr: str, expected: str) -> None:
    assert handshake_error(CommandResult(255, "", stderr)) == expected


@pytest.mark.parametrize(
    ("listen", "expected"),
    [
        (["[::]:22", "0.0.0.0:22"], ("127.0.0.1", "22")),
        (["[::]:2022"], ("::1", "2022")),
        (["10.77.1.11:22"], ("10.77.1.11", "22")),
        (["[fd00::1]:22"], ("fd00::1", "22")),
    ],
)
def test_local_sshd_address_is_derived_from_listen_addresses(listen: list[str], expected: tuple[str, str]) -> None:
    assert local_endpoint(listen) == expected
