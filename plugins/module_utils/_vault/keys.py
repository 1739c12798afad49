# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create and replace the key shares, so that a kill at any step loses none.

Vault returns new shares only once. They take effect only after the controller has stored them, which is why each
operation has two steps.
"""

from __future__ import annotations

import hashlib
import json
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from http import HTTPStatus
from pathlib import Path
from typing import Any

from .._cluster.members import OutcomeUnknown, Refused
from .._host import durable
from .._host.run import Failed, run
from .._reconcile.ledger import fingerprint
from . import cluster, membership, model, state
from .client import Access, Server
from .cluster import SHAMIR
from .membership import PENDING

SHARES, THRESHOLD = 5, 3
DATA = Path("/var/lib/vault/data")
#: The fingerprint of the shares in use. A restore brings back the record together with the shares that it describes.
RECORD = f"{model.OWN_MOUNT}/key_shares"


def mask(data: bytes, secret: str) -> bytes:
    """Encrypt or decrypt with a secret that is used only once. Verbose runs show a module's raw output."""
    return bytes(one ^ other for one, other in zip(data, hashlib.shake_256(secret.encode()).digest(len(data))))


def set_data_aside() -> None:
    """Restart this host's member without data."""
    run(["systemctl", "stop", "vault.service"])
    owner = DATA.stat()
    DATA.rename(DATA.with_name(f"abandoned-{int(time.time())}"))
    run(["install", "-d", "-m", "0700", "-o", str(owner.st_uid), "-g", str(owner.st_gid), str(DATA)])
    run(["systemctl", "start", "vault.service"])


def initialize(access: Access, name: str, pending: Path = PENDING, reset: Callable[[], None] = set_data_aside) -> str:
    """Initialize this host's member unless an interrupted run did, and return the key shares. Raises Failed."""
    members = cluster.query_all(access)
    own = members.pop(name)
    if own.error:
        raise Failed(f"{name} {own.problem}")
    response = json.loads(pending.read_text(encoding="ascii")) if pending.exists() else None
    if response and own.initialized:
        return str(response["shares"])
    # With Shamir's seal, an unsealed member proves that someone has the shares.
    in_use = own.initialized and (response is None or (own.seal == SHAMIR and not own.sealed))
    if in_use or (members and cluster.exists(members)):
        pending.unlink(missing_ok=True)
        raise Failed("the cluster was initialized by someone else; if that was another run, rerun this one")
    if own.initialized:  # the response was lost, so nobody can ever use this data
        reset()
    durable.write(pending, "{}", 0o600)
    prefix = "secret" if own.seal == SHAMIR else "recovery"
    body = {f"{prefix}_shares": SHARES, f"{prefix}_threshold": THRESHOLD}
    created = access.server(name).call("PUT", "sys/init", body, membership.UNSEAL_TIMEOUT)
    shares = " ".join(created["keys" if own.seal == SHAMIR else "recovery_keys"])
    durable.write(pending, json.dumps({"shares": shares, "root_token": created["root_token"]}), 0o600)
    return shares


def finish_initialization(access: Access, params: Mapping[str, Any], pending: Path = PENDING) -> None:
    """Unseal the new member, create Holdfast's logins, prove one, and revoke the root token. Raises Failed."""
    response, server = json.loads(pending.read_text(encoding="ascii")), access.server(params["name"])
    membership.unseal_if_needed(server, [response["shares"]])
    root = server.with_token(response["root_token"])
    cluster.retry(lambda: cluster.active(access), params["timeout"])
    if _is_valid(root):
        state.Reconciler(lambda: root, state.by_key(model.own_objects(params))).converge(check=False)
        record(server.log_in(access.logins), response["shares"])
        with suppress(OutcomeUnknown):
            root.call("POST", "auth/token/revoke-self")
        if _is_valid(root):
            raise Failed("the root token could not be revoked; rerun the deployment")
    pending.unlink()


def _is_valid(client: Server) -> bool:
    try:
        client.call("GET", "auth/token/lookup-self")
    except Refused as error:
        if error.status != HTTPStatus.FORBIDDEN:
            raise
        return False
    return True


def record(admin: Server, shares: str) -> None:
    """Record which shares are in use. Raises Failed."""
    admin.call("POST", RECORD, {"fingerprint": fingerprint(shares)})


def is_in_use(admin: Server, shares: str) -> bool:
    """Return whether these shares are known to be the ones in use. Raises Failed."""
    return admin.read(RECORD) == {"fingerprint": fingerprint(shares)}


def _endpoint(admin: Server, product: str) -> str:
    shamir = not admin.call("GET", "sys/seal-status")["recovery_seal"]
    if product == "openbao":
        return f"sys/rotate/{'root' if shamir else 'recovery'}"
    return "sys/rekey" if shamir else "sys/rekey-recovery-key"


def _submit(admin: Server, path: str, nonce: str, shares: str) -> dict[str, Any]:
    for share in shares.split():
        response = admin.call("PUT", path, {"key": share, "nonce": nonce})
        if response.get("complete"):
            return response
    raise Failed(f"{path}: the server wants more than {len(shares.split())} key shares")


def start_rekey(admin: Server, product: str, key_sets: Sequence[str]) -> str:
    """Return new shares, which are not valid until `finish_rekey`. Cancels an unfinished rekey. Raises Failed."""
    endpoint, reason = _endpoint(admin, product), "the site has none"
    for key_set in key_sets:
        if (status := admin.call("GET", f"{endpoint}/init")).get("started"):
            admin.call("DELETE", f"{endpoint}/init", {"nonce": status["nonce"]})
        body = {"secret_shares": SHARES, "secret_threshold": THRESHOLD, "require_verification": True}
        nonce = admin.call("PUT", f"{endpoint}/init", body)["nonce"]
        try:
            return " ".join(_submit(admin, f"{endpoint}/update", nonce, key_set)["keys"])
        except Refused as error:
            reason = str(error)
    raise Failed(f"no set of key shares in the secret vault/key_shares authorizes a rekey: {reason}")


def finish_rekey(admin: Server, product: str, shares: str) -> None:
    """Put the new shares into use, by proving that the controller has them. Raises Failed."""
    path = f"{_endpoint(admin, product)}/verify"
    _submit(admin, path, admin.call("GET", path)["nonce"], shares)
    record(admin, shares)
