# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long a run waits for kubelet serving certificates, and for which nodes."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import serving
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.serving import ProbeResults

NO_CERTIFICATE = ProbeResults(untrusted={"n1": "no certificate has been issued yet"})


class FakeTime:
    """A fake clock that advances only during sleep."""

    def __init__(self) -> None:
        self.passed = 0.0

    def sleep(self, seconds: float) -> None:
        self.passed += seconds

    @property
    def clock(self) -> Clock:
        return Clock(lambda: self.passed, self.sleep)


def no_pending_csrs(_method: str, _path: str, _body: Any) -> dict[str, Any]:
    return {"items": []}


@pytest.mark.parametrize(
    ("readings", "check", "waited"),
    [
        pytest.param([ProbeResults()], False, 0, id="all kubelets have a certificate"),
        pytest.param([NO_CERTIFICATE, NO_CERTIFICATE, ProbeResults()], False, 2, id="issued after two seconds"),
        pytest.param([NO_CERTIFICATE] * 100, False, 60, id="never issued"),
        pytest.param([ProbeResults(unreachable={"n1": "refused"})], False, 0, id="a kubelet is down"),
        pytest.param([NO_CERTIFICATE], True, 0, id="check mode"),
    ],
)
def test_wait_lasts_only_while_a_reachable_kubelet_lacks_a_certificate(
    readings: list[ProbeResults], check: bool, waited: float
) -> None:
    time, following = FakeTime(), iter(readings)
    result = serving.approve_and_wait(no_pending_csrs, lambda: next(following), {}, 60, check=check, clock=time.clock)
    assert time.passed == waited
    assert result.probes == readings[min(len(readings) - 1, int(waited))]


@pytest.mark.parametrize(
    ("status", "endpoint"),
    [
        ({}, None),
        ({"addresses": [{"type": "Hostname", "address": "n1"}]}, None),
        (
            {
                "addresses": [{"type": "Hostname", "address": "n1"}, {"type": "InternalIP", "address": "10.0.1.11"}],
                "daemonEndpoints": {"kubeletEndpoint": {"Port": 10260}},
            },
            ("10.0.1.11", 10260),
        ),
        ({"addresses": [{"type": "InternalIP", "address": "10.0.1.11"}]}, ("10.0.1.11", 10250)),
    ],
)
def test_kubelet_endpoint_is_internal_ip_and_kubelet_port(
    status: dict[str, Any], endpoint: tuple[str, int] | None
) -> None:
    assert serving.endpoint({"status": status}) == endpoint
