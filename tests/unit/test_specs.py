# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generating a role's argument specification from its defaults."""

from __future__ import annotations

from pathlib import Path

import yaml

from tests.specs import render_specification


def test_argument_specs_are_generated_from_defaults_and_comments(tmp_path: Path) -> None:
    files = {
        "defaults/main.yml": """---
# Ports
# -----
# Port of the shop,
# for all.
shop_port: 8443

shop_names: [a]
# Who may come.
shop_guests: "{{ lookup('x') }}"
""",
        "meta/argument_specs.yml": """
argument_specs:
  main:
    options:
      shop_gone: {type: str}
      shop_names: {type: list, elements: str, description: Kept., default: [b]}
  verify: {}
""",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir()
        (tmp_path / name).write_text(text)
    assert yaml.safe_load(render_specification(tmp_path))["argument_specs"] == {
        "main": {
            "options": {
                "shop_port": {"description": "Port of the shop, for all.", "type": "int", "default": 8443},
                "shop_names": {"type": "list", "elements": "str", "description": "Kept.", "default": ["a"]},
                "shop_guests": {"description": "Who may come.", "type": "str", "default": "lookup('x')"},
            }
        },
        "verify": {},
    }
