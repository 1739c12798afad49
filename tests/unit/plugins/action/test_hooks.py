# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shared actions use the hooks of a service in another collection, against that service's running members."""

from __future__ import annotations

import base64
import json
import os
import ssl
import subprocess
import sys
import threading
from collections.abc import Iterator
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._builtin import SERVICES
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._compat.keys import current_guard
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import hooks
from tests.roles import ROOT, private_state

PASSWORD = "correct-horse-battery"


@dataclass
class Ledger:
    """Three members, of which `a` is the Ansible host."""

    directory: Path
    certificate: Path
    leader: str = "a"
    lags: dict[str, int] = field(default_factory=dict)
    ports: dict[str, int] = field(default_factory=dict)
    users: dict[str, dict] = field(default_factory=lambda: {"admin": {"password": PASSWORD, "owner": "", "roles": []}})
    #: Each write of a user, and the users whose write gets no response.
    writes: list[str] = field(default_factory=list)
    silent: set[str] = field(default_factory=set)

    def play(self, tasks: str, *wrapper: str) -> str:
        """Run tasks that must succeed, with a `systemctl` that records its arguments. Return the output."""
        files = dict.fromkeys(("ca", "certificate", "key"), str(self.certificate))
        variables = {
            "address": "127.0.0.1",
            "zone": "a",
            "ledger_connection": {
                "members": {name: f"https://127.0.0.1:{port}/state" for name, port in self.ports.items()},
                "access": {**files, "user": "admin", "password": PASSWORD},
            },
            "login": {
                "kind": "ledger",
                "hooks": "acme.ledger.hooks",
                "hosts": ["127.0.0.1"],
                "port": self.ports["a"],
                "ca": files["ca"],
            },
        }
        for name, text in {
            "hosts.yml": json.dumps({"ledger": {"hosts": {"a": variables}}}),
            "tasks.yml": tasks,
            "play.yml": "[{hosts: all, gather_facts: false, tasks: [ansible.builtin.import_tasks: tasks.yml]}]",
            "systemctl": f'#!/bin/sh\necho "$@" >> {self.directory}/calls\n',
        }.items():
            (self.directory / name).write_text(text, encoding="utf-8")
        (self.directory / "systemctl").chmod(0o755)
        environment = {
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_COLLECTIONS_PATH": f"{ROOT}/collections:{ROOT}/tests/collections",
            "ANSIBLE_PYTHON_INTERPRETER": sys.executable,
            "ANSIBLE_STDOUT_CALLBACK": "default",
            "ANSIBLE_ASYNC_DIR": str(self.directory),
            "PATH": f"{self.directory}:{os.environ['PATH']}",
        }
        result = subprocess.run(
            [
                *wrapper,
                Path(sys.executable).with_name("ansible-playbook"),
                "-vvv",
                "-i",
                "hosts.yml",
                "-c",
                "local",
                "play.yml",
            ],
            cwd=self.directory,
            env=os.environ | environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        assert result.returncode == 0, result.stdout[-3000:] + result.stderr
        assert PASSWORD not in result.stdout + result.stderr
        return result.stdout + result.stderr


@pytest.fixture
def ledger(tmp_path: Path, certificate: Path) -> Iterator[Ledger]:
    cluster = Ledger(tmp_path, certificate)

    class Member(BaseHTTPRequestHandler):
        def do_GET(self) -> None:  # noqa: N802 - the library's name
            name = next(name for name, port in cluster.ports.items() if port == self.connection.getsockname()[1])
            user, _, password = base64.b64decode(self.headers["Authorization"].split()[1]).decode().partition(":")
            accepted = cluster.users.get(user, {}).get("password") == password
            sent = json.loads(self.rfile.read(int(self.headers["Content-Length"] or 0)) or "null")
            state: dict = {"leader": cluster.leader == name, "lag": cluster.lags.get(name, 0)}
            if accepted and self.path == "/users":
                state = {key: {"owner": one["owner"], "roles": one["roles"]} for key, one in cluster.users.items()}
            elif accepted and self.path.startswith("/users/"):
                key = self.path.removeprefix("/users/")
                cluster.writes.append(f"{self.command} {key}")
                cluster.users = {other: one for other, one in (cluster.users | {key: sent}).items() if one}
                if key in cluster.silent:
                    return
            elif accepted and self.command == "PUT":
                cluster.leader = sent
            body = json.dumps(state if accepted else f"{password} is wrong").encode()
            self.send_response(200 if accepted else 401)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_PUT = do_DELETE = do_GET  # noqa: N815 - the library's name

        def log_message(self, *_: object) -> None:
            pass

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)
    servers = {name: ThreadingHTTPServer(("127.0.0.1", 0), Member) for name in "abc"}
    for name, server in servers.items():
        server.socket = context.wrap_socket(server.socket, server_side=True)
        cluster.ports[name] = server.server_address[1]
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    yield cluster
    for server in servers.values():
        server.shutdown()
        server.server_close()


@pytest.mark.ansible
def test_own_guard_refuses_and_allows_a_restart(ledger: Ledger) -> None:
    private = private_state()
    ledger.lags["c"] = 7
    refused = """
- block: [ansible.builtin.include_role: {name: acme.ledger.ledger}]
  module_defaults: {holdfast.platform.member: {timeout: 1}}
  rescue: [ansible.builtin.assert: {that: "ledger_run.reasons == ['c is 7 entries behind']"}]
"""
    assert "ledger: a cannot be stopped now: c is 7 entries behind" in ledger.play(refused, *private)
    assert (ledger.leader, (ledger.directory / "calls").read_text()) == ("a", "daemon-reload\n")
    ledger.lags.clear()
    ledger.play("- ansible.builtin.include_role: {name: acme.ledger.ledger}", *private)
    assert ledger.leader == "b"
    assert "restart -- ledger.service" in (ledger.directory / "calls").read_text()


@pytest.mark.ansible
def test_shared_actions_use_the_hooks(ledger: Ledger) -> None:
    ledger.lags["c"] = 7
    output = ledger.play("""
- ansible.builtin.import_role: {name: acme.ledger.ledger}
  check_mode: true
- holdfast.platform.member: {units: [], effects: {shop.service: restart}}
  module_defaults: {holdfast.platform.member: {service: shop}}
  check_mode: true
  register: shared
  failed_when: shared.steps != ['restart shop.service']
- holdfast.platform.status: {services: [ledger], timeout: 60}
  register: collected
  failed_when: collected.host.members.ledger.role != 'leader'
- holdfast.platform.rollout: {step: switchover, services: [ledger], target: b}
- holdfast.platform.backup_list: {operation: collect, survey: {a: {error: "", clusters: {ledger: ""}}}}
  register: listed
  failed_when: listed.host.ledger[0].name != 'local'
- holdfast.platform.credentials:
    state: accepted
    credentials:
      - {secret: ledger/admin, user: admin, password: "{{ ledger_connection.access.password }}", login: "{{ login }}"}
  async: 60
  poll: 1
  delegate_to: a
- holdfast.platform.credentials:
    state: accepted
    credentials: [{secret: ledger/admin, user: admin, password: "{{ 'old' ~ 'secret' }}", login: "{{ login }}"}]
  register: old
  failed_when: "'HTTP 401' not in old.msg"
- holdfast.platform.credentials:
    credentials:
      - {secret: ledger/a, user: a, password: first-one, path: /nonexistent/a, login: "{{ login }}"}
      - {secret: ledger/b, user: b, password: second-one, path: /nonexistent/b, login: "{{ login | combine(more) }}"}
  vars: {more: {hooks: acme.ledger.more_hooks}}
  check_mode: true
  register: both
  failed_when: both.paths != ['/nonexistent/a', '/nonexistent/b'] or both.round_trips != 2
""")
    assert "a run would be refused: ledger: a cannot be stopped now: c is 7 entries behind" in output
    assert "oldsecret" not in output, "no_log must mask a password that the service repeats"
    assert ledger.leader == "b"


@pytest.mark.ansible
def test_own_module_reconciles_users(ledger: Ledger) -> None:
    ledger.users |= {
        "former": {"password": "x", "owner": "holdfast", "roles": []},
        "manual": {"password": "x", "owner": "", "roles": []},
        "rotated": {"password": "old", "owner": "holdfast", "roles": []},
    }
    ledger.silent.add("new")
    output = ledger.play("""
- module_defaults:
    acme.ledger.users:
      url: "https://127.0.0.1:{{ login.port }}"
      ca: "{{ login.ca }}"
      password: "{{ ledger_connection.access.password }}"
      users: [{name: new, password: "{{ 'first' ~ 'secret' }}", roles: [read]}, {name: rotated, password: second-one}]
  vars: {steps: [add user new, change user rotated, remove user former]}
  diff: true
  block:
    - {acme.ledger.users: {}, check_mode: true, register: predicted, failed_when: predicted.steps != steps}
    - {acme.ledger.users: {}, register: applied, failed_when: applied.steps != steps}
    - {acme.ledger.users: {}, register: again, failed_when: again.changed}
""")
    assert ledger.writes == ["PUT new", "PUT rotated", "DELETE former"], "a write without a response is not repeated"
    assert sorted(ledger.users) == ["admin", "manual", "new", "rotated"]
    assert '+user new: {"owner": "holdfast", "roles": ["read"]}' in output
    assert "firstsecret" not in output


def test_documented_examples_are_the_tested_ones() -> None:
    modules = ROOT / "tests/collections/ansible_collections/acme/ledger/plugins/modules"
    sources = [path.read_text() for path in modules.glob("*.py")]
    page = (ROOT / "docs/own-services.md").read_text()
    assert [source[source.index("from __future__") :] in page for source in sources] == [True, True]
    assert sum(source.count("\n") for source in sources) <= 400, "the budget of a service with users, guard and backups"


@pytest.mark.parametrize(
    ("modules", "groups"),
    [
        ([], {"": []}),
        (["", ""], {"": [0, 1]}),
        (["", "a.b.c", ""], {"a.b.c": [0, 1, 2]}),
        (["a.b.c", "d.e.f", ""], {"a.b.c": [0, 2], "d.e.f": [1]}),
    ],
)
def test_built_in_services_need_no_call_of_their_own(modules: list[str], groups: dict[str, list[int]]) -> None:
    assert hooks.group(range(len(modules)), modules.__getitem__) == groups


@pytest.mark.parametrize(("servers", "kind"), [({}, "etcd"), ({"a": "https://a:6443"}, "kubernetes")])
def test_etcd_guard_with_servers_is_that_of_kubernetes(servers: dict[str, str], kind: str) -> None:
    assert current_guard({"kind": "etcd", "servers": servers}) == {"kind": kind, "servers": servers}


@pytest.mark.parametrize(
    ("hook", "names"),
    [
        ("guards", "consul elasticsearch etcd kubernetes postgresql prometheus rabbitmq redis redis_shards replicas"),
        ("statuses", "consul elasticsearch etcd kubernetes postgresql prometheus rabbitmq redis redis_shards"),
        ("logins", "consul elasticsearch elasticsearch_key etcd etcd_token patroni postgresql rabbitmq redis"),
        ("api_keys", "elasticsearch"),
        ("refusals", "elasticsearch etcd-server rabbitmq-server"),
        ("listings", "elasticsearch postgresql"),
    ],
)
def test_released_kinds_have_their_hooks(hook: str, names: str) -> None:
    assert [name for name in names.split() if name not in getattr(SERVICES.find(name), hook)] == []


def test_unknown_guard_is_refused() -> None:
    with pytest.raises(Failed, match=r"guard\.kind: 'etcd_next' is unknown"):
        SERVICES.adapter({"kind": "etcd_next"})
