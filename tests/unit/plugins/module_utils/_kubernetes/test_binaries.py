# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The image and flags in a static pod's manifest, and the errors that its binary reports about those flags."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import binaries

MANIFEST = """\
spec:
  containers:
  - command:
    - kube-apiserver
    - --advertise-address=10.78.1.11
    - --etcd-servers=https://127.0.0.1:2379
    - --service-account-issuer="https://kubernetes.default.svc"
    - --verbose
    image: registry.k8s.io/kube-apiserver:v1.36.3
    name: kube-apiserver
"""


def test_image_and_flags_are_parsed_from_the_manifest() -> None:
    binary = binaries.Binary.from_manifest(MANIFEST)
    assert binary.image == "registry.k8s.io/kube-apiserver:v1.36.3"
    assert binary.flags == {
        "--advertise-address": "10.78.1.11",
        "--etcd-servers": "https://127.0.0.1:2379",
        "--service-account-issuer": "https://kubernetes.default.svc",
        "--verbose": "",
    }


def test_a_manifest_without_an_image_is_refused() -> None:
    with pytest.raises(Failed, match="has no image"):
        binaries.Binary.from_manifest("")


EXPECTED_ERROR = "--etcd-servers must be specified"


@pytest.mark.parametrize(
    ("output", "reason"),
    [
        (f'I1220 options.go:1] external host\nE1220 run.go:72] "command failed" err="{EXPECTED_ERROR}"\n', ""),
        (f'E1220 run.go:72] "command failed" err="[{EXPECTED_ERROR}, only one of x and y]"\n', "only one of x and y"),
        (f'E1220 run.go:72] "command failed" err=<\n\t[{EXPECTED_ERROR}, a\n\tb]\n >\n', "a\n\tb"),
        (f"Error: {EXPECTED_ERROR}\n", ""),
        ("panic: something else\n", ""),
        ("", ""),
        ("Usage:\n  kube-apiserver\nError: unknown flag: --x\n", "unknown flag: --x"),
    ],
)
def test_flag_errors_are_extracted_except_the_expected_error(output: str, reason: str) -> None:
    assert binaries.parse_flag_error(output, EXPECTED_ERROR) == reason
