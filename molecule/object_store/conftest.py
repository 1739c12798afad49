# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""S3 clients for a running lab, a writer with a ledger, and the commands of the manual."""

from __future__ import annotations

import hashlib
import json
import os
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from itertools import count, pairwise
from pathlib import Path
from threading import Event
from typing import Any

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError

from tests.background import background
from tests.lab.running import ROOT, RunningLab
from tests.operating import Holdfast, manual_commands

MEMBERS = ("data-a1", "data-b1", "data-c1")
MANUAL = ROOT / "docs/services/object_store.md"
PKI = "/etc/holdfast/pki/object_store"
CURL = f"curl -sSf -m 5 --cacert {PKI}/ca.crt --cert {PKI}/seaweedfs.crt --key {PKI}/seaweedfs.key"
Credential = tuple[str, str]
runbook = partial(manual_commands, MANUAL)


def error_code(request: Callable[..., object], **arguments: object) -> str:
    """Return the S3 error code of a request that must fail."""
    with pytest.raises(ClientError) as raised:
        request(**arguments)
    return str(raised.value.response["Error"]["Code"])


@dataclass
class Ledger:
    """The SHA-256 and the time of each acknowledged object by key, and the error of each failed request."""

    acknowledged: dict[str, tuple[str, float]] = field(default_factory=dict)
    errors: list[str] = field(default_factory=list)

    def since(self, moment: float) -> int:
        """Return the number of writes that were acknowledged after a moment of the monotonic clock."""
        return sum(1 for _, when in list(self.acknowledged.values()) if when > moment)

    def longest_gap(self) -> float:
        """Return the longest time in seconds between two acknowledged writes."""
        times = sorted(when for _, when in self.acknowledged.values())
        return max(later - earlier for earlier, later in pairwise(times))


class Store:
    """The object store of a running lab."""

    def __init__(self, lab: RunningLab, ca: Path) -> None:
        self.lab, self.ca, self.holdfast = lab, ca, Holdfast(lab)
        self._clients: dict[tuple[str, Credential], Any] = {}

    def client(self, credential: Credential, member: str = MEMBERS[0]) -> Any:
        """Return a boto3 client for one gateway. It never retries, so that every failed request is seen."""
        if (member, credential) not in self._clients:
            self._clients[member, credential] = boto3.client(
                "s3",
                endpoint_url=f"https://{self.lab.address(member)}:8333",
                aws_access_key_id=credential[0],
                aws_secret_access_key=credential[1],
                region_name="us-east-1",
                verify=str(self.ca),
                config=Config(retries={"total_max_attempts": 1}, connect_timeout=2, read_timeout=15, proxies={}),
            )
        return self._clients[member, credential]

    def shop(self) -> Credential:
        """Return the key in the application's credential file."""
        stored = json.loads(self.lab.run("app-c1", "cat /etc/shop/s3.json"))
        return stored["user"], stored["password"]

    def admin(self) -> Any:
        """Return a client with Holdfast's own key."""
        identities = json.loads(self.lab.run(MEMBERS[0], "cat /etc/seaweedfs/s3.json"))["identities"]
        (key,) = next(identity for identity in identities if identity["name"] == "holdfast")["credentials"]
        return self.client((key["accessKey"], key["secretKey"]))

    def leader(self, members: Sequence[str] = MEMBERS) -> str:
        status = json.loads(
            self.lab.run(members[0], f"{CURL} https://{self.lab.address(members[0])}:9333/cluster/status")
        )
        return next(name for name in members if status["Leader"].startswith(f"{self.lab.address(name)}:"))

    def processes(self) -> dict[str, list[str]]:
        """Return the PIDs of each member's servers."""
        command = "systemctl show -P MainPID seaweedfs-master seaweedfs-volume seaweedfs-filer"
        return {member: self.lab.run(member, command).split() for member in MEMBERS}

    def deploy(self, *options: str, **variables: object) -> Any:
        """Deploy only the object store, with extra variables."""
        return self.lab.play(
            ROOT / "playbooks/site.yml", "--tags", "object_store", "-e", json.dumps(variables), *options
        )

    @contextmanager
    def writing(self, members: Sequence[str], credential: Callable[[], Credential]) -> Iterator[Ledger]:
        """Write objects through the gateways in turn. Every hundredth is larger than a chunk."""
        ledger, prefix = Ledger(), os.urandom(4).hex()

        def write(done: Event) -> None:
            for number in count():
                if done.wait(0.2):
                    return
                key, body = f"{prefix}/{number}", os.urandom(9 << 20 if number % 100 == 10 else 20_000)
                try:
                    self.client(credential(), members[number % len(members)]).put_object(
                        Bucket="uploads", Key=key, Body=body
                    )
                except (BotoCoreError, ClientError) as error:
                    ledger.errors.append(f"{time.strftime('%T')} {error}")
                else:
                    ledger.acknowledged[key] = hashlib.sha256(body).hexdigest(), time.monotonic()

        with background(write):
            yield ledger

    def assert_intact(self, ledger: Ledger, member: str, credential: Credential | None = None) -> None:
        """Assert that a gateway returns the content of every acknowledged object."""
        client = self.client(credential or self.shop(), member)
        assert ledger.acknowledged
        for key, (digest, _) in ledger.acknowledged.items():
            assert hashlib.sha256(client.get_object(Bucket="uploads", Key=key)["Body"].read()).hexdigest() == digest, (
                key
            )


@pytest.fixture(scope="session")
def store(lab: RunningLab, tmp_path_factory: pytest.TempPathFactory) -> Store:
    """Return the site's object store."""
    ca = tmp_path_factory.mktemp("store") / "ca.crt"
    ca.write_text(lab.run("app-c1", "cat /etc/holdfast/ca.crt"))
    return Store(lab, ca)
