# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Data loss confirmation: which losses the operator must name, and what counts as a match."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.data_loss import Loss, unconfirmed

SHOP = Loss("namespace/shop", "the namespace shop holds 14 objects of others")
OLD = Loss("namespace/old", "the namespace old holds 1 object of others")


@pytest.mark.parametrize(
    ("losses", "confirmed", "names"),
    [
        ([], [], []),
        ([SHOP, OLD], [], ["namespace/shop", "namespace/old"]),
        ([SHOP, OLD], ["namespace/shop"], ["namespace/old"]),
        ([SHOP], ["namespace/shop", "namespace/other"], []),
        ([SHOP], ["shop", "namespace/*", "yes", "namespace/SHOP"], ["namespace/shop"]),
    ],
    ids=["no losses", "none confirmed", "one confirmed", "all confirmed", "inexact names"],
)
def test_each_loss_must_be_confirmed_by_its_exact_name(
    losses: list[Loss], confirmed: list[str], names: list[str]
) -> None:
    reasons = unconfirmed(losses, confirmed)
    assert len(reasons) == len(names)
    for reason, name in zip(reasons, names, strict=True):
        assert f"site_confirm_data_loss={name} " in reason
        assert "objects of others" in reason or "object of others" in reason
