# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report this collection's errors from a filter."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from ansible.errors import AnsibleFilterError


@contextmanager
def filter_errors(*errors: type[Exception], prefix: str = "") -> Iterator[None]:
    """Raise each of `errors` as an AnsibleFilterError with the same message, after `prefix`."""
    try:
        yield
    except errors as error:
        # Ansible appends the message of each cause, so chaining `error` itself would show its message twice.
        raise AnsibleFilterError(f"{prefix}{error}") from error.__cause__
