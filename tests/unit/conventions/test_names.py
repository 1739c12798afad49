# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Public names of the last release keep working."""

from __future__ import annotations

from tests.names import RELEASED, ROOT, names, options

ADVICE = """people write these names. Keep the old ones working, and say there what replaces them:
an option by `aliases`, a variable by a default that reads it (`role_new: "{{ role_old | default(5) }}"`)"""


def test_public_names_of_the_last_release_still_exist() -> None:
    removed = set(RELEASED.read_text(encoding="utf-8").splitlines()) - set(names(ROOT))
    assert not removed, f"{', '.join(sorted(removed))}: {ADVICE}"


def test_option_alias_preserves_the_old_name_and_its_suboptions() -> None:
    option = {"aliases": ["old"], "suboptions": {"path": {}}}
    assert set(options({"options": {"new": option}}, "module x")) == {
        "module x.new",
        "module x.new.path",
        "module x.old",
        "module x.old.path",
    }
