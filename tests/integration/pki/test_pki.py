# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Secrets and certificates on lab hosts, over SSH, including the failures that occur in a real run."""

from __future__ import annotations

import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.integration.conftest import RunningLab, new_lab
from tests.waiting import eventually

CHECKOUT = Path(__file__).resolve().parents[3]
LAB = "pki-test"
HOME = CHECKOUT / ".lab" / LAB
BIN = Path(sys.executable).parent
HOSTS = ("data-a1", "data-b1", "data-c1")
DIRECTORY = "/etc/holdfast/pki/etcd"
CERTIFICATES = {
    "etcd": {"owner": "nobody", "group": "nogroup", "names": ["etcd"]},
    "peer": {"owner": "nobody", "group": "nogroup", "usage": ["server", "client"]},
}
BROKEN = [
    ("openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out etcd.key", "issued for another key"),
    # If the key is lost, its certificate is removed before the new key is written.
    ("rm etcd.key", "missing"),
    ("echo broken > etcd.key", "missing"),
    ("rm etcd.crt", "missing"),
    ("head -c 300 etcd.crt > x; mv x etcd.crt", "unreadable"),
    ("cp /etc/shadow etcd.crt", "unreadable"),
    ("cp peer.crt etcd.crt", "issued for another key"),
    ("ln -sf /nowhere etcd.crt", "missing"),
]
"""Commands that damage a certificate's files, each with the expected reason for reissuing the certificate."""


@dataclass(frozen=True)
class Run:
    """The outcome of a run of site.yml. results: {task: {host: result}}."""

    status: int
    output: str
    results: Mapping[str, Mapping[str, Any]]

    def certificate(self, host: str = "data-a1") -> Any:
        return self.results["Issue the certificates"][host]

    def reasons(self, host: str = "data-a1") -> dict[str, str]:
        return {name: entry["reason"] for name, entry in self.certificate(host)["certificates"].items()}

    @property
    def changed(self) -> bool:
        return any(result.get("changed") for hosts in self.results.values() for result in hosts.values())


def environment(**more: str) -> dict[str, str]:
    return {
        **{key: value for key, value in os.environ.items() if not key.startswith("ANSIBLE_")},
        "HOLDFAST_LAB": LAB,
        "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"),
        "PATH": f"{BIN}:{os.environ['PATH']}",
        **more,
    }


def command(*arguments: str, **variables: Any) -> list[str]:
    extra = json.dumps({"test_certificates": CERTIFICATES, **variables})
    return [str(BIN / "ansible-playbook"), str(Path(__file__).parent / "site.yml"), "-e", extra, *arguments]


def play(*arguments: str, fails: bool = False, **variables: Any) -> Run:
    """Run site.yml on the lab and return its task results."""
    process = subprocess.run(
        command(*arguments, **variables),
        cwd=CHECKOUT,
        env=environment(ANSIBLE_STDOUT_CALLBACK="ansible.posix.json"),
        capture_output=True,
        text=True,
        check=False,
    )
    assert (process.returncode != 0) == fails, process.stdout + process.stderr
    tasks = [task for play_result in json.loads(process.stdout)["plays"] for task in play_result["tasks"]]
    return Run(
        process.returncode, process.stdout + process.stderr, {task["task"]["name"]: task["hosts"] for task in tasks}
    )


def on(host: str, script: str, *, fails: bool = False) -> str:
    """Run a shell script as root on a host and return its output."""
    process = subprocess.run(
        ["docker", "exec", "-i", f"{LAB}-{host}", "sh", "-eu"],
        input=script,
        capture_output=True,
        text=True,
        check=False,
    )
    assert (process.returncode != 0) == fails, process.stdout + process.stderr
    return process.stdout.strip()


def fingerprint(host: str, file: str) -> str:
    return on(host, f"sha256sum {DIRECTORY}/{file}").split()[0]


def assert_pair(host: str, name: str) -> None:
    """Assert that the key and certificate on disk match, and that the chain verifies against the root beside them."""
    on(
        host,
        f"""cd {DIRECTORY}
        openssl pkey -in {name}.key -pubout > /tmp/key.pub
        openssl x509 -in {name}.crt -noout -pubkey | cmp - /tmp/key.pub
        openssl verify -x509_strict -CAfile ca.crt -untrusted {name}.crt {name}.crt
        test "$(stat -c '%U:%G %a' {name}.key)" = 'nobody:nogroup 600'
        test "$(stat -c '%U:%G %a' {name}.crt)" = 'root:root 644'
        test "$(ls -A | grep -c new$)" = 0""",
    )


def stored_values() -> list[str]:
    """Return every value in the secrets backend; each line of a key or certificate counts as a value.

    The first line of an OpenSSH key only describes the format and is the same in all keys (PROTOCOL.key of OpenSSH).
    """
    values = []
    for path in sorted((HOME / "secrets").glob("*.yml")):
        view: list[str | Path] = [BIN / "ansible-vault", "view", "--vault-password-file", HOME / "vault-password", path]
        content = yaml.safe_load(subprocess.run(view, capture_output=True, text=True, check=True).stdout)
        for name, entry in content.items():
            lines = entry["current"].splitlines()
            if not name.endswith("_certificate"):
                values += [line for line in lines if "-----" not in line and not line.startswith("b3BlbnNzaC1rZXkt")]
    return values


@pytest.fixture(scope="module", autouse=True)
def lab() -> Iterator[RunningLab]:
    with new_lab(LAB) as lab:
        yield lab


@pytest.fixture
def fresh() -> None:
    """A site without secrets, and hosts without certificates."""
    shutil.rmtree(HOME / "secrets", ignore_errors=True)
    for host in HOSTS:
        on(host, "rm -rf /etc/holdfast /root/secret")


@pytest.fixture
def issued(fresh: None) -> None:
    """A fresh site after one run."""
    play()


def test_check_mode_writes_nothing_and_first_run_is_idempotent(fresh: None) -> None:
    dry_run = play("--check")
    assert dry_run.changed
    assert not (HOME / "secrets").exists()
    on("data-a1", "test ! -e /etc/holdfast")
    digests = {
        result["ansible_facts"]["test_digest"] for result in dry_run.results["Read a secret on every host"].values()
    }
    assert len(digests) == 1, "a placeholder is the same for all hosts of a run"

    first = play()
    creation = next(iter(first.results["Generate the missing secrets"].values()))
    assert creation["created"] == next(iter(dry_run.results["Generate the missing secrets"].values()))["created"]
    assert {"etcd/root", "pki/root_key", "postgresql/superuser"} <= set(creation["created"])
    assert len(first.results["Generate the missing secrets"]) == 1, "once, not once for each host"
    assert first.certificate()["round_trips"] == 2
    for host in HOSTS:
        for name in CERTIFICATES:
            assert_pair(host, name)

    second = play()
    assert not second.changed
    assert second.certificate()["round_trips"] == 1
    assert not play("--check", "--diff").changed
    assert not play("--limit", "data-b1").changed
    assert (HOME / "secrets").stat().st_mode & 0o777 == 0o700
    assert {path.stat().st_mode & 0o777 for path in (HOME / "secrets").iterdir()} == {0o600}


def test_mtls_accepts_members_and_rejects_clients_without_certificate(issued: None) -> None:
    """Mutual TLS: the client verifies the names in the server certificate, the server verifies against the site CA."""
    tls = f"-CAfile {DIRECTORY}/ca.crt -verify_return_error -cert {DIRECTORY}/etcd.crt -cert_chain {DIRECTORY}/etcd.crt"
    server = f"openssl s_server {tls} -key {DIRECTORY}/etcd.key -accept 9443 -Verify 2 -www"
    on("data-b1", f"cd /tmp; nohup {server} > log 2>&1 &")
    try:
        eventually(lambda: ":9443" in on("data-b1", "ss -Hltn"), 60, "the server listens", pause=0.2)
        client = f"echo | timeout 10 openssl s_client -connect data-b1:9443 {tls} -key {DIRECTORY}/etcd.key"
        for name in ("data-b1.lab.internal", "data-b1", "etcd.lab.internal", "localhost"):
            assert "Verify return code: 0 (ok)" in on("data-a1", f"{client} -verify_hostname {name}")
        address = on("data-b1", "hostname -I").split()[0]
        assert "Verify return code: 0 (ok)" in on("data-a1", f"{client} -verify_ip {address}")
        on("data-a1", f"{client} -verify_hostname data-a1", fails=True)
        anonymous_client = f"openssl s_client -connect data-b1:9443 -CAfile {DIRECTORY}/ca.crt"
        assert "certificate required" in on(
            "data-a1", f"(echo GET /; sleep 1) | timeout 10 {anonymous_client} 2>&1 || true"
        )
    finally:
        on("data-b1", "pkill -x openssl")


@pytest.mark.full
def test_certificates_are_renewed_when_due_and_keep_their_key(issued: None) -> None:
    """On a busy machine, a 30-second certificate may expire before the run that should renew it early."""
    renewal_reasons = {"two thirds of its lifetime have passed", "expired"}
    key, old = fingerprint("data-a1", "etcd.key"), fingerprint("data-a1", "etcd.crt")
    assert set(play(test_lifetime="30s").reasons().values()) == {"lifetime is longer than configured"}
    short = fingerprint("data-a1", "etcd.crt")
    assert short != old
    time.sleep(21)
    assert set(play("--check", test_lifetime="30s").reasons().values()) <= renewal_reasons
    assert fingerprint("data-a1", "etcd.crt") == short
    assert set(play(test_lifetime="30s").reasons().values()) <= renewal_reasons
    time.sleep(31)
    assert set(play().reasons().values()) == {"expired"}
    assert fingerprint("data-a1", "etcd.key") == key
    assert_pair("data-a1", "etcd")


def test_only_damaged_certificates_are_reissued(issued: None) -> None:
    """Three faults per run, one on each host; in one run the last host is left intact."""
    for begin in range(0, len(BROKEN), len(HOSTS)):
        broken = dict(zip(HOSTS, BROKEN[begin : begin + len(HOSTS)], strict=False))
        for host, (script, _) in broken.items():
            on(host, f"cd {DIRECTORY}; {script}")
        repaired = play()
        for host in HOSTS:
            assert repaired.reasons(host) == {"etcd": broken.get(host, ("", ""))[1], "peer": ""}, broken
            assert_pair(host, "etcd")
    assert not play().changed


def test_unit_is_reloaded_once_after_its_certificate_is_reissued(fresh: None) -> None:
    """A unit managed by bundle and member records its reloads. A run that stops after issuing does not lose one."""
    effects = {"test_effects": {"pki-test.service": "reload"}}
    variables = {"test_unit": True, **effects}
    on("data-a1", "rm -rf /var/tmp/reloads /var/lib/holdfast/bundles/etcd")
    limit = ("--limit", "data-a1")
    play(*limit, **variables)
    on("data-a1", "systemctl is-active pki-test; test ! -e /var/tmp/reloads")
    assert not play(*limit, **variables).changed
    on("data-a1", f"rm {DIRECTORY}/etcd.crt")
    play(*limit, **effects)
    on("data-a1", "test ! -e /var/tmp/reloads")
    play(*limit, **variables)
    assert on("data-a1", "cat /var/tmp/reloads") == "reloaded"
    assert not play(*limit, **variables).changed
    assert on("data-a1", "cat /var/tmp/reloads") == "reloaded"


def test_certificate_is_reissued_when_declared_names_change(issued: None) -> None:
    on("data-a1", "rm -rf /var/lib/holdfast/bundles/etcd")  # with a bundle present, new names would wait for it
    more = {**CERTIFICATES, "etcd": {**CERTIFICATES["etcd"], "names": ["etcd", "kv"], "usage": ["server"]}}
    run = play(test_certificates=more)
    assert run.reasons() == {"etcd": "lacks the names kv.lab.internal", "peer": ""}
    assert "DNS:kv.lab.internal" in on("data-a1", f"openssl x509 -in {DIRECTORY}/etcd.crt -noout -ext subjectAltName")
    reverted = play()
    assert reverted.reasons() == {"etcd": "has unexpected names: kv.lab.internal", "peer": ""}


def test_new_ca_needs_confirmation_and_reissues_all_certificates(issued: None) -> None:
    (HOME / "secrets" / "pki.yml").unlink()
    confirmation = re.search(r"site_confirm_data_loss=(secrets/[0-9a-f]{12}) ", play(fails=True).output)
    assert confirmation
    assert not (HOME / "secrets" / "pki.yml").exists()
    run = play(test_confirm_data_loss=confirmation[1])
    assert set(run.reasons().values()) == {"issued by another CA"}
    assert f"{DIRECTORY}/ca.crt" in run.certificate()["paths"]
    assert_pair("data-a1", "etcd")


def test_certificates_are_issued_with_the_root_key_offline(issued: None) -> None:
    path, password = HOME / "secrets" / "pki.yml", HOME / "vault-password"
    vault = [BIN / "ansible-vault"]
    subprocess.run([*vault, "decrypt", "--vault-password-file", password, path], check=True)
    content = yaml.safe_load(path.read_text())
    del content["root_key"]
    path.write_text(yaml.safe_dump(content))
    subprocess.run([*vault, "encrypt", "--vault-password-file", password, path], check=True)
    assert not play().changed
    on("data-a1", f"rm {DIRECTORY}/etcd.crt")
    assert play().reasons()["etcd"] == "missing"
    assert_pair("data-a1", "etcd")


def test_a_certificate_in_another_directory_is_linked_from_the_default_one(fresh: None) -> None:
    vendor = "/etc/holdfast/vendor"
    play("--check", test_directory=vendor)
    on("data-a1", "test ! -e /etc/holdfast")
    play(test_directory=vendor)
    assert on("data-a1", f"realpath -e {DIRECTORY}/*").split() == [f"{vendor}/etcd.crt", f"{vendor}/peer.crt"]
    assert not play(test_directory=vendor).changed
    on("data-a1", f"rm {DIRECTORY}/peer.crt")
    assert play(test_directory=vendor).certificate()["paths"] == [f"{DIRECTORY}/peer.crt"]


def test_missing_owner_or_openssl_fails_only_outside_check_mode(fresh: None) -> None:
    later = {"etcd": {"owner": "not-yet", "group": "not-yet"}}
    empty_path = {"PATH": "/nowhere"}
    dry_run = play("--check", test_certificates=later, test_environment=empty_path)
    assert dry_run.certificate()["changed"]
    play()  # creates the CA; in check mode the host still has no key for the other directory
    dry_run = play(
        "--check", test_certificates=later, test_environment=empty_path, test_directory="/etc/holdfast/later"
    )
    assert dry_run.reasons() == {"etcd": "the host has no key yet"}
    failed = play(fails=True, test_certificates=later, test_directory="/etc/holdfast/later")
    assert "the key belongs to not-yet:not-yet, but this host has no such user or group" in failed.output
    on("data-a1", "test ! -e /etc/holdfast/later")
    failed = play(fails=True, test_environment=empty_path, test_directory="/etc/holdfast/later")
    assert "openssl" in failed.certificate()["msg"]
    assert "not installed on this host" in failed.certificate()["msg"]


def test_secrets_do_not_leak_into_output_host_files_or_journal(fresh: None) -> None:
    """Search for the secret values in verbose output, in files on the host, and in its journal."""
    outputs = []
    for arguments in (["--check", "--diff", "-vvv"], ["--diff", "-vvv"], ["--diff", "-vvv"]):
        process = subprocess.run(
            command(*arguments, test_copy=True),
            cwd=CHECKOUT,
            env=environment(ANSIBLE_STDOUT_CALLBACK="ansible.builtin.default"),
            capture_output=True,
            text=True,
            check=True,
        )
        outputs.append(process.stdout + process.stderr)
    values = stored_values()
    assert len(values) > 10
    for output in outputs:
        assert "etcd.crt: missing" in output or output is not outputs[1]
        assert not [number for number, value in enumerate(values) if value in output]
    on("data-a1", "test -s /root/secret; rm /root/secret")
    patterns = "\n".join(values)
    search = f"""cat > /tmp/patterns <<'END'\n{patterns}\nEND
    grep -rlFf /tmp/patterns /etc /root /home /var /run /opt 2>/dev/null && exit 1
    journalctl --no-pager | grep -cFf /tmp/patterns && exit 1
    rm /tmp/patterns"""
    on("data-a1", search)


def test_concurrent_runs_converge_on_the_same_secrets(fresh: None) -> None:
    runs = [
        subprocess.Popen(
            command(test_extra={"shop": {name: {"length": 16}}}),
            cwd=CHECKOUT,
            env=environment(ANSIBLE_STDOUT_CALLBACK="ansible.builtin.default"),
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        for name in ("one", "two")
    ]
    for run in runs:
        output, _ = run.communicate(timeout=120)
        assert run.returncode == 0, output
    for host in HOSTS:
        assert_pair(host, "etcd")
    assert not play(test_extra={"shop": {"one": {"length": 16}, "two": {"length": 16}}}).changed


@pytest.mark.parametrize("points", [4, pytest.param(12, marks=pytest.mark.full)])
def test_run_killed_at_any_point_leaves_valid_files_and_resumes(fresh: None, points: int) -> None:
    """Send SIGKILL to all processes of a run, at points from start to end; no file is ever partially written."""
    begin = time.monotonic()
    play()
    duration = time.monotonic() - begin
    for host in HOSTS:
        on(host, f"rm -rf {DIRECTORY}")
    shutil.rmtree(HOME / "secrets")
    for point in range(1, points + 1):
        run = subprocess.Popen(
            command(),
            cwd=CHECKOUT,
            env=environment(),
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
        )
        time.sleep(duration * point / points)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(run.pid, signal.SIGKILL)
        run.wait()
        for host in HOSTS:
            on(
                host,
                f"""cd {DIRECTORY} 2>/dev/null || exit 0
                for c in *.crt; do test "$c" = '*.crt' || openssl x509 -in $c -noout; done
                for k in *.key; do test "$k" = '*.key' || openssl pkey -in $k -noout; done
                test -e etcd.crt || exit 0
                openssl pkey -in etcd.key -pubout > /tmp/k
                openssl x509 -in etcd.crt -noout -pubkey | cmp - /tmp/k""",
            )
        if point % 2:
            on("data-a1", f"rm -rf {DIRECTORY}")
        stored_values()
    play()
    for host in HOSTS:
        assert_pair(host, "etcd")
    assert not play().changed


@pytest.mark.parametrize(
    ("corrupt", "message"),
    [
        (lambda _: (HOME / "vault-password").write_text("wrong"), "none of the vault passwords decrypts it"),
        (lambda _: (HOME / "vault-password").unlink(), "secrets_vault_password_file: "),
        (lambda secrets: os.truncate(secrets / "etcd.yml", 300), "was truncated"),
        (lambda secrets: os.truncate(secrets / "etcd.yml", 0), "was truncated"),
        (lambda secrets: (secrets / "etcd.yml").write_text("root: {current: x}\n"), "is not an Ansible Vault file"),
    ],
)
def test_unusable_secrets_backend_fails_the_run_before_issuing(issued: None, corrupt: Any, message: str) -> None:
    secrets, password = HOME / "secrets", (HOME / "vault-password").read_text()
    original = {path.name: path.read_bytes() for path in secrets.iterdir()}
    try:
        corrupt(secrets)
        corrupted = {path.name: path.read_bytes() for path in secrets.iterdir()}
        failed = play(fails=True)
        assert message in failed.output
        assert "Issue the certificates" not in failed.results
        assert {path.name: path.read_bytes() for path in secrets.iterdir()} == corrupted
        listing = [str(BIN / "ansible-inventory"), "--graph"]
        subprocess.run(listing, cwd=CHECKOUT, env=environment(), capture_output=True, check=True)
    finally:
        (HOME / "vault-password").write_text(password)
        for name, data in original.items():
            (secrets / name).write_bytes(data)
    assert not play().changed


def test_full_controller_disk_leaves_secrets_unchanged(issued: None) -> None:
    secrets = HOME / "secrets"
    original = {path.name: path.read_bytes() for path in secrets.iterdir() if path.suffix == ".yml"}
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=256k,mode=0700", "tmpfs", secrets], check=True)
    try:
        for name, data in original.items():
            (secrets / name).write_bytes(data)
        with contextlib.suppress(OSError), (secrets / "ballast").open("wb", buffering=0) as ballast:
            while True:
                ballast.write(bytes(1024))
        failed = play(fails=True, test_extra={"etcd": {"another": {"length": 4096}}})
        assert (
            "etcd.yml: cannot be written, the previous contents are unchanged: No space left on device" in failed.output
        )
        assert {path.name: path.read_bytes() for path in secrets.iterdir() if path.suffix == ".yml"} == original
        assert not list(secrets.glob(".*.tmp"))
        (secrets / "ballast").unlink()
        assert play(test_extra={"etcd": {"another": {"length": 4096}}}).changed
    finally:
        subprocess.run(["umount", secrets], check=True)


def test_full_host_disk_leaves_certificate_files_unchanged(issued: None) -> None:
    script = f"""cp -a {DIRECTORY} /tmp/kept; mount -t tmpfs -o size=32k tmpfs {DIRECTORY}
    cp -a /tmp/kept/. {DIRECTORY}; rm -r /tmp/kept; cat /dev/zero > {DIRECTORY}/ballast || true"""
    on("data-a1", script)
    try:
        before = [fingerprint("data-a1", file) for file in ("etcd.key", "etcd.crt", "ca.crt")]
        failed = play(fails=True, test_lifetime="60d")
        assert "No space left on device" in failed.certificate()["msg"]
        assert [fingerprint("data-a1", file) for file in ("etcd.key", "etcd.crt", "ca.crt")] == before
        on("data-a1", f"rm {DIRECTORY}/ballast")
        assert play(test_lifetime="60d").reasons()["etcd"] == "lifetime is longer than configured"
        assert_pair("data-a1", "etcd")
    finally:
        on("data-a1", f"umount {DIRECTORY}")


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"test_secret": "etcd/rot"}, "it is not declared: add etcd.rot to site_secrets"),
        ({"test_secret": "etcd"}, "'etcd' is not a secret path; use <owner>/<name>"),
        ({"test_certificates": {"ca": {}}}, "certificates.ca: use lowercase letters"),
        ({"test_effects": {"a.service": "stop"}}, "effects.a.service: is 'stop', but must be reload or restart"),
        ({"test_lifetime": "soon"}, "lifetime: 'soon' is not a duration"),
        (
            {"test_extra": {"etcd": {"root": {}}}},
            "site_secrets.etcd.root: roles/etcd/meta/service.yml already declares it",
        ),
        ({"test_extra": {"etcd": {"x": {"size": 1}}}}, "site_secrets.etcd.x: unknown key 'size'"),
    ],
)
def test_invalid_task_input_fails_with_a_specific_error(variables: dict[str, Any], message: str) -> None:
    assert message in play(fails=True, **variables).output
