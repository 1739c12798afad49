# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An S3 bucket outside a lab's site, as a provider would run it: SeaweedFS from conda-forge, on this machine.

The bucket has versioning and object lock. The hosts' key has the policy that docs/operations/offsite.md recommends.
"""

from __future__ import annotations

import base64
import hashlib
import json
import re
import secrets
import socket
import time
from collections.abc import Mapping
from contextlib import ExitStack
from http import HTTPStatus
from pathlib import Path
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import rest, s3

from . import machine

VERSION = "4.18"
BUCKET = "backups"
LOCK = b"""<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>
<Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>"""


def process_name(lab: str) -> str:
    """Return the name under which a lab's bucket server is recorded. Its command line contains it."""
    return f"bucket-{lab}"


def _free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


def _policy() -> bytes:
    """Return the manual's policy for the hosts' key as a bucket policy. This version ignores those of identities."""
    page = (machine.CHECKOUT / "docs/operations/offsite.md").read_text(encoding="utf-8")
    policy = json.loads(re.findall(r"(?s)```json\n(.+?)```", page)[0].replace("north-backups", BUCKET))
    policy["Statement"][0]["Principal"] = "arn:aws:iam::*:user/hosts"
    # Amazon S3 includes these in s3:PutObject.
    policy["Statement"][0]["Action"] += ["s3:CreateMultipartUpload", "s3:UploadPart", "s3:CompleteMultipartUpload"]
    return json.dumps(policy).encode()


def _create(directory: Path, address: str) -> None:
    """Write the server's certificate, identities and ports."""
    directory.mkdir(mode=0o700, exist_ok=True)
    certificate = ["-keyout", str(directory / "key.pem"), "-out", str(directory / "ca.crt"), "-days", "30"]
    subject = ["-subj", f"/CN={address}", "-addext", f"subjectAltName=IP:{address}"]
    machine.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", *certificate, *subject])
    keys = {name: {"accessKey": name, "secretKey": secrets.token_urlsafe(24)} for name in ("admin", "hosts")}
    identities = [
        {"name": "admin", "credentials": [keys["admin"]], "actions": ["Admin"]},
        {"name": "hosts", "credentials": [keys["hosts"]]},
    ]
    (directory / "s3.json").write_text(json.dumps({"identities": identities}))
    options = [f"{part}.port{kind}" for part in ("master", "volume", "filer", "s3") for kind in ("", ".grpc")]
    (directory / "ports.json").write_text(json.dumps(dict(zip(options, _free_ports(len(options)), strict=True))))


def ensure(home: Path, address: str) -> dict[str, str]:
    """Start a lab's bucket unless it is running, and return the value of `site_offsite`. home: the lab's directory."""
    name = process_name(home.name)
    directory = home / name
    if not (directory / "ports.json").exists():
        _create(directory, address)
    ports = json.loads((directory / "ports.json").read_text())
    if machine.started(name) is None:
        machine.log_progress(f"starting the off-site bucket on {address}:{ports['s3.port']}")
        options = {
            **ports,
            **{"dir": directory, "ip": "127.0.0.1", "ip.bind": "127.0.0.1", "master.telemetry": "false"},
            **{"master.volumeSizeLimitMB": 256, "volume.max": 64, "volume.preStopSeconds": 0, "s3": "true"},
            **{"s3.ip.bind": address, "s3.port.iceberg": 0, "s3.config": directory / "s3.json"},
            **{"s3.cert.file": directory / "ca.crt", "s3.key.file": directory / "key.pem"},
        }
        weed = machine.conda(f"seaweedfs-{VERSION}", f"seaweedfs={VERSION}") / "weed"
        machine.start(name, [str(weed), "server", *(f"-{option}={value}" for option, value in options.items())])
    admin, hosts = (one["credentials"][0] for one in json.loads((directory / "s3.json").read_text())["identities"])
    settings = {
        "endpoint": f"https://{address}:{ports['s3.port']}",
        "bucket": BUCKET,
        "ca_file": str(directory / "ca.crt"),
        "access_key": hosts["accessKey"],
        "secret_key": hosts["secretKey"],
    }
    _create_bucket(settings, s3.Credentials(admin["accessKey"], admin["secretKey"]), name)
    return settings


def _create_bucket(settings: Mapping[str, str], admin: s3.Credentials, name: str) -> None:
    """Wait for the server, and create the locked bucket unless it exists."""
    transport = rest.Transport(lambda: rest.tls_context(settings["ca_file"]))

    def send(*request: Any) -> Any:
        return s3.send(transport, settings["endpoint"], admin, s3.Request(*request), 30)

    deadline = time.monotonic() + 120
    while True:
        try:
            if send("GET", "/").findtext("Buckets/Bucket/Name") != BUCKET:
                send("PUT", f"/{BUCKET}", {}, {"x-amz-bucket-object-lock-enabled": "true"})
            checksum = base64.b64encode(hashlib.md5(LOCK, usedforsecurity=False).digest()).decode()
            send("PUT", f"/{BUCKET}", {"object-lock": ""}, {"content-md5": checksum}, LOCK)
            send("PUT", f"/{BUCKET}", {"policy": ""}, {}, _policy())
        except (rest.UnreachableError, rest.FailedError) as error:
            rejected = isinstance(error, s3.S3Error) and error.status < HTTPStatus.INTERNAL_SERVER_ERROR
            if rejected or machine.started(name) is None or time.monotonic() > deadline:
                raise machine.LabError(f"the bucket did not start: {error}; see {machine.STATE}/{name}.log") from error
            time.sleep(0.5)
        else:
            return
