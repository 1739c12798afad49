# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render a page in a real browser and inspect the result."""

from __future__ import annotations

import base64
import hashlib
import json
import os
import re
import shutil
import subprocess
from html import unescape
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest

from tests.lab.machine import LabError, require

OPTIONS = """--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking
--disable-component-update --disable-sync --hide-scrollbars --virtual-time-budget=5000""".split()
#: Counts the colored pixels of each chart (grids and axes are gray) and lists the resources that the page loaded.
INSPECT_SCRIPT = """
const coloured = canvas => {
  const {data} = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  let found = 0;
  for (let at = 0; at < data.length; at += 4) {
    const [red, green, blue, there] = data.slice(at, at + 4);
    if (there && Math.max(red, green, blue) - Math.min(red, green, blue) > 60) found++;
  }
  return found;
};
setTimeout(() => {
  const seen = {
    charts: [...document.querySelectorAll("article")].map(card => ({
      section: card.parentElement.previousElementSibling.textContent, title: card.querySelector("h3").textContent,
      text: card.innerText, coloured: [...card.querySelectorAll("canvas")].map(coloured).reduce((a, b) => a + b, 0),
    })),
    heading: document.querySelector("h1").textContent,
    elements: [...new Set([...document.querySelectorAll("body *")].map(one => one.localName))].sort(),
    loaded: performance.getEntriesByType("resource").map(one => one.name),
  };
  document.documentElement.textContent = JSON.stringify(seen);
}, 1000);
"""


def chromium() -> str:
    """Return Chromium's path. Installs the Debian package if necessary."""
    try:
        require({"chromium": "chromium"})
    except LabError as error:
        pytest.skip(f"chromium is not available: {error}")
    return str(shutil.which("chromium"))


def browse(page: Path, *options: str) -> str:
    """Open a file in Chromium and return the rendered DOM."""
    root = ["--no-sandbox"] if os.geteuid() == 0 else []  # Chromium requires this to start as root
    with TemporaryDirectory() as profile:
        argv = [chromium(), *OPTIONS, *root, f"--user-data-dir={profile}", *options, "--dump-dom", page.as_uri()]
        return subprocess.run(argv, capture_output=True, text=True, check=True, timeout=120).stdout


def inspect_page(page: Path) -> dict[str, Any]:
    """Return the rendered content of a dashboard page: {charts, heading, elements, loaded}.

    The inspection script is added to the page's content security policy; nothing else is changed.
    """
    digest = base64.b64encode(hashlib.sha256(INSPECT_SCRIPT.encode()).digest()).decode()
    text = page.read_text(encoding="utf-8").replace("script-src ", f"script-src 'sha256-{digest}' ", 1)
    with TemporaryDirectory() as directory:
        copy = Path(directory, "page.html")
        copy.write_text(f"{text}<script>{INSPECT_SCRIPT}</script>", encoding="utf-8")
        content: dict[str, Any] = json.loads(unescape(re.sub("<[^>]*>", "", browse(copy))))
    return content
