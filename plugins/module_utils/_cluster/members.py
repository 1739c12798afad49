# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send requests to cluster members by name (`rest` uses addresses). Each succeeds, is refused or gets no response."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar
from urllib.parse import quote

from .._host.run import Failed
from . import rest

#: Module options for connecting to the members. Each service's doc fragment documents them.
ACCESS: dict[str, dict[str, Any]] = {
    "members": {"type": "dict", "required": True},
    "ca": {"type": "path", "required": True},
    "user": {"type": "str", "required": True},
    "password": {"type": "str", "required": True, "no_log": True},
}
#: Timeout in seconds for a request about a single object.
REQUEST_TIMEOUT = 10


class Refused(Failed):
    """A member returned an error; `status` is the HTTP status."""

    def __init__(self, text: str, status: int) -> None:
        """Store the error message and the status."""
        super().__init__(text)
        self.status = status


class Unreachable(Failed):
    """No member responded, or none that could serve the request."""


class OutcomeUnknown(Unreachable):
    """The response was lost, so the request may have been applied. The caller must check."""


class Client(rest.Client):
    """A client for members whose base URLs are keyed by name. root: the path prefix of the API."""

    root: ClassVar[str] = ""

    def __init__(self, members: Mapping[str, str], ca: str, user: str, password: str) -> None:
        """Store the connection settings without connecting."""
        super().__init__(list(members.values()), ca_path=ca, username=user, password=password)
        self.members, self.ca = dict(members), ca

    def request_member(
        self, member: str, path: str, *, method: str = "GET", body: object = None, seconds: float = REQUEST_TIMEOUT
    ) -> Any:
        """Send one request to a member and decode the response. Raises Refused, Unreachable or OutcomeUnknown."""
        try:
            return self.request(self.members[member], f"{self.root}{path}", method=method, body=body, timeout=seconds)
        except rest.FailedError as error:
            raise Refused(str(error), error.status) from error
        except rest.ResponseLostError as error:
            raise OutcomeUnknown(str(error)) from error
        except rest.UnreachableError as error:
            raise Unreachable(str(error)) from error


def path(*words: str) -> str:
    """Join names into a URL path. A name may contain any character, including a slash."""
    return "".join(f"/{quote(segment, safe='')}" for segment in words)
