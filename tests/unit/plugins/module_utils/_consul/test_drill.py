# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Consul drill's comparison with the manifest."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._consul import drill
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


@pytest.mark.parametrize(("restored", "ended_sessions"), [(9, 0), (11, 0), (11, 1)])
def test_only_an_ended_session_explains_missing_keys(restored: int, ended_sessions: int) -> None:
    drill.check_keys(10, 10, 0)
    drill.check_keys(9, 10, 1)
    with pytest.raises(Failed, match=f"has {restored} keys, but the backup has 10"):
        drill.check_keys(restored, 10, ended_sessions)
