# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluate Erlang on a member, for what the management API lacks or reports from stale statistics."""

from __future__ import annotations

import base64
import json
from typing import Any

from .._host.run import Failed, run

#: Debian's rabbitmqctl passes its arguments through a shell and prints the result as an Erlang term. Data is therefore
#: Base64-encoded in both directions, and code must not contain a dollar sign, a backslash or a backtick.
WRAPPER = (
    'Input = rabbit_json:decode(base64:decode(<<"{data}">>)),'
    " Output = begin {code} end,"
    " base64:encode_to_string(iolist_to_binary(rabbit_json:encode(Output)))."
)


def evaluate(node: str, code: str, data: object = None, seconds: float = 120) -> Any:
    """Run code on a node, with data in the variable `Input`, and return its value. Raises Failed."""
    expression = WRAPPER.format(data=base64.b64encode(json.dumps(data).encode()).decode(), code=" ".join(code.split()))
    try:
        result = run(["rabbitmqctl", "-q", "-n", node, "eval", expression], timeout=seconds, check=False)
    except Failed as error:  # its message starts with the whole command line
        raise Failed(f"rabbitmqctl eval on {node}: {str(error).rpartition(': ')[2]}") from error
    if result.status:
        raise Failed(f"rabbitmqctl eval on {node}: {(result.err.strip() or result.out.strip())[:500]}")
    try:
        return json.loads(base64.b64decode(result.out.strip().rpartition("\n")[2].strip('"'), validate=True))
    except ValueError:
        raise Failed(f"rabbitmqctl eval on {node}: unexpected output: {result.out.strip()[:500]}") from None
