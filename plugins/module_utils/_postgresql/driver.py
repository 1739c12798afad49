# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Optional import of the PostgreSQL driver. Client-only hosts log in without it; see `login`."""

from __future__ import annotations

import os
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

from ansible.module_utils.basic import missing_required_lib

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

IMPORT_ERROR = ""
try:
    from psycopg2 import Error, connect
except ImportError:
    Error, connect = ImportError, None
    IMPORT_ERROR = traceback.format_exc()

__all__ = ["Error", "connect", "report_errors", "require"]


def require(module: AnsibleModule) -> None:
    """Fail the module if the driver is not installed."""
    if connect is None:
        module.fail_json(msg=missing_required_lib("psycopg2"), exception=IMPORT_ERROR)


@contextmanager
def report_errors(module: AnsibleModule) -> Iterator[None]:
    """Fail the module with a message if a file operation or database session raises an error."""
    os.chdir("/")  # commands that run as postgres cannot read the login user's directory
    try:
        yield
    except Failed as error:
        module.fail_json(msg=f"postgresql: {error}")
    except Error as error:
        module.fail_json(msg=f"postgresql: the database session failed: {str(error).strip()}")
