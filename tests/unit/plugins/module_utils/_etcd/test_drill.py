# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The etcd drill's comparison with the manifest."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._etcd import drill, restore
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


def test_the_revision_that_a_restore_adds_does_not_hide_missing_writes() -> None:
    drill.check_revision(restore.REVISION_BUMP + 50, 50)
    with pytest.raises(Failed, match="ends at revision 49, but should have 50"):
        drill.check_revision(restore.REVISION_BUMP + 49, 50)
