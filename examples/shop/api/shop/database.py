# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shop's database. Holdfast puts its address and login into the environment."""

from __future__ import annotations

import os
from contextlib import closing
from typing import Any

import psycopg2


def execute(statement: str, *values: object) -> list[Any]:
    """Run statements in one transaction, and return the rows of the last."""
    connection = psycopg2.connect(
        host=os.environ["POSTGRESQL_HOST"],
        port=os.environ["POSTGRESQL_PORT"],
        dbname=os.environ["POSTGRESQL_DATABASE"],
        user=os.environ["POSTGRESQL_USERNAME"],
        password=os.environ["POSTGRESQL_PASSWORD"],
        sslmode="verify-full",
        sslrootcert=os.environ["SITE_CA"],
        connect_timeout=5,
    )
    with closing(connection), connection, connection.cursor() as cursor:
        cursor.execute(statement, values)
        return list(cursor.fetchall()) if cursor.description else []
