# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sphinx settings for the documentation site. `make docs` builds it."""

from __future__ import annotations

import sys
from pathlib import Path

import yaml

HERE = Path(__file__).parent
ROOT = HERE.parents[1]
sys.path += [str(HERE), str(ROOT / "cli/src")]

project = "Holdfast"
project_copyright = "2026, Holdfast contributors"
release = yaml.safe_load((ROOT / "galaxy.yml").read_text(encoding="utf-8"))["version"]

extensions = ["myst_parser", "sphinx_antsibull_ext", "sphinx_click", "holdfast_links", "holdfast_reference"]
exclude_patterns = ["sphinx"]
# The same anchors as on GitHub, so that a link works in both places.
myst_heading_anchors = 4
# Otherwise "--check" in a description becomes a dash.
smartquotes = False

html_theme = "furo"
html_title = f"Holdfast {release}"
html_static_path = ["static"]
html_css_files = ["holdfast.css"]
html_copy_source = False
html_search_scorer = str(HERE / "scorer.js")
