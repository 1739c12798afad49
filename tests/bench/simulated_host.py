# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A replacement for ssh that connects to nothing, and responds like a deployed host on which nothing changes.

SIMULATED_HOSTS is a directory with a certificate `request`, and for each address a directory with the host's `name`.
The host keeps its certificates and cached results there. It appends each module call to `calls`, and its cost to `cpu`.
"""

from __future__ import annotations

import base64
import hmac
import json
import os
import sys
import time
import zlib
from pathlib import Path

#: Everything that the roles read from a module's result.
UNCHANGED = {
    **dict.fromkeys(("changed", "pending", "asked", "begins", "candidate", "resolved"), False),
    **dict.fromkeys(("data", "formed"), True),
    **{name: [] for name in ("steps", "missing", "paths", "files", "public_keys", "anonymous_services")},
    **{name: {} for name in ("effects", "versions")},
    **dict.fromkeys(("install", "version", "stdout"), ""),
    "found": ["found"],
    "standing": "member",
    "rc": 0,
}


def stored(name: str, **entries: object) -> dict:
    """Add entries to one of the host's JSON files, and return all of them."""
    file = Path(name)
    content = (json.loads(file.read_bytes()) if file.exists() else {}) | entries
    if entries:
        file.write_text(json.dumps(content), encoding="utf-8")
    return content


def respond(module: str, arguments: dict) -> dict:
    """Return a module's result. A bundle's payload in `arguments` is replaced with its request."""
    result, mark = dict(UNCHANGED), arguments.pop("mark", "")
    if module == "assess":
        key = arguments.pop("key").encode()
        settled = {
            name: {"tag": hmac.new(key, digest.encode(), "sha256").hexdigest(), "answer": answer}
            for name, (digest, answer) in stored("cache").items()
        }
        name = Path("name").read_text(encoding="utf-8")
        return {"changed": False, "known": list(arguments["services"]), "name": name, "settled": settled}
    if module == "bundle":
        data = zlib.decompress(base64.b64decode(arguments.pop("_payload")))
        arguments |= json.loads(data[8 : 8 + int.from_bytes(data[:8])])["request"]
        mark = arguments.pop("mark")
        del arguments["txid"]
    if module == "certificate":
        service, payload = arguments["service"], arguments["payload"]
        chains = stored(f"{service}.chains", **payload.get("chains", {}))
        request = Path("../request").read_text(encoding="utf-8")
        result["certificates"] = {
            one: {"request": request, "chain": chains.get(one)} for one in payload["certificates"]
        }
        mark = stored("marks", **({service: mark} if mark else {}))[service]  # the call that installs has no mark
    if mark and not any(arguments.get(name) for name in ("requires", "pins", "repository")):
        name, digest = mark.split()
        stored("cache", **{name: (digest, result)})
    return result


def main() -> None:
    """Respond to one command."""
    *_, address, command = sys.argv
    if "BECOME-SUCCESS-" in command:
        print("BECOME-SUCCESS-" + command.partition("BECOME-SUCCESS-")[2].split()[0], flush=True)
    if "python" not in command:
        return
    os.chdir(Path(os.environ["SIMULATED_HOSTS"], address))
    call = dict(line.split("=", 1) for line in sys.stdin if line.startswith(("module_fqn=", "params=")))
    module = call["module_fqn"].strip("',\n").rpartition(".")[2]
    parameters = json.loads(call["params"].strip()[1:-2].encode().decode("unicode_escape"))["ANSIBLE_MODULE_ARGS"]
    arguments = {name: value for name, value in parameters.items() if not name.startswith("_ansible_")}
    print(json.dumps(respond(module, arguments)))
    for name, line in (("calls", json.dumps([module, arguments], sort_keys=True)), ("cpu", time.process_time())):
        with Path(name).open("a", encoding="utf-8") as file:
            print(line, file=file)


if __name__ == "__main__":
    main()
