# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bring the database up to date. The previous version still runs, so a migration only adds."""

from __future__ import annotations

import os

from .database import execute

execute(
    """
    CREATE TABLE IF NOT EXISTS orders (id serial PRIMARY KEY, product text NOT NULL, at timestamptz DEFAULT now());
    ALTER TABLE orders ADD COLUMN IF NOT EXISTS shipped_by text;
    CREATE TABLE IF NOT EXISTS migrations (version text NOT NULL, at timestamptz DEFAULT now());
    INSERT INTO migrations (version) VALUES (%s)
    """,
    os.environ["APP_VERSION"],
)
