# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role's configuration and `registry_content`, with the real registry, skopeo, Helm, containerd and SeaweedFS."""

from __future__ import annotations

import json
import random
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import rest, s3
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._registry.content import ACCEPT
from tests.integration.registry import archives
from tests.integration.registry.conftest import Member, free_ports
from tests.lab import bucket, machine
from tests.roles import ROOT, evaluate_in_role, site
from tests.waiting import eventually

Start = Callable[..., Member]
SHOP = {"name": "example.org/shop:1", "archive": "shop.tar"}


def manifest(member: Member, repository: str, reference: str) -> bytes:
    response = member.request(member.pull, f"/v2/{repository}/manifests/{reference}", headers={"Accept": ACCEPT})
    assert response.status == 200, response.body
    return response.body


def test_task_uploads_only_what_is_missing(start: Start, tmp_path: Path) -> None:
    member = start()
    (tmp_path / "files").mkdir()
    image_id, index = archives.docker_archive(tmp_path / "shop.tar"), archives.oci_archive(tmp_path / "till.tar")
    archives.chart(tmp_path / "files/shop.tgz")
    images = [
        {"name": "traefik:v3.7.1", "archive": "shop.tar"},
        {"name": "example.org/shop:1", "archive": str(tmp_path / "shop.tar")},
        {"name": "registry.north.example.org:5043/team/till:2", "archive": "till.tar"},
    ]
    options = member.options | {"images": images, "charts": ["files/*.tgz"]}
    steps = {
        "empty_host": ({"ca": str(tmp_path / "absent.crt")}, True),
        "check": ({}, True),
        "first": ({}, False),
        "second": ({}, False),
        "verified": ({"state": "verified"}, False),
    }
    tasks: list[dict[str, Any]] = [
        {"holdfast.platform.registry_content": options | changes, "check_mode": check, "register": name}
        for name, (changes, check) in steps.items()
    ]
    results = f"{{{{ [{', '.join(steps)}] | to_json }}}}"
    tasks.append({"ansible.builtin.copy": {"content": results, "dest": str(tmp_path / "results.json")}})
    (tmp_path / "hosts.ini").write_text("db1 ansible_connection=local\n")
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
    argv = [
        Path(sys.executable).parent / "ansible-playbook",
        "-vvv",
        "-i",
        tmp_path / "hosts.ini",
        tmp_path / "play.yml",
    ]
    run = subprocess.run(argv, cwd=ROOT, capture_output=True, text=True, check=False)
    assert run.returncode == 0, run.stdout + run.stderr
    names = ["docker.io/library/traefik:v3.7.1", "example.org/shop:1", "team/till:2", "charts/shop:1.0.0"]
    assert [
        (result["changed"], result["missing"], result.get("round_trips", 1))
        for result in json.loads((tmp_path / "results.json").read_text())
    ] == [(True, names, 1), (True, names, 1), (True, names, 5), (False, [], 1), (False, [], 1)]
    assert json.loads(manifest(member, "docker.io/library/traefik", "v3.7.1"))["config"]["digest"] == image_id
    assert archives.digest(manifest(member, "team/till", "2")) == index
    assert options["password"] not in run.stdout + run.stderr + (member.home / "push.log").read_text()


def test_changed_files_replace_the_content_of_their_tags(start: Start, tmp_path: Path) -> None:
    member, declared = start(), ([SHOP, {"name": "till", "archive": "till.tar"}], ["shop.tgz"])
    for content in (b"a: 1", b"a: 2"):
        archives.docker_archive(tmp_path / "shop.tar", content)
        archives.oci_archive(tmp_path / "till.tar", content)
        archives.chart(tmp_path / "shop.tgz", values=content)
        with pytest.raises(Failed, match=r"lacks example.org/shop:1, docker.io/library/till:latest, charts/shop:1.0.0"):
            member.apply(*declared, state="verified")
        assert member.apply(*declared)["changed"]
        assert member.apply(*declared, state="verified") == {"changed": False, "missing": []}


def test_upstream_image_keeps_its_digest_and_all_architectures(start: Start, tmp_path: Path) -> None:
    member, upstream = start(), start("upstream")
    index = archives.oci_archive(tmp_path / "till.tar")
    upstream.apply([{"name": f"{upstream.options['name']}/{name}:1", "archive": "till.tar"} for name in "abc"])
    images = [f"{upstream.pull}/a:1", f"{upstream.pull}/b:pinned@{index}", f"{upstream.pull}/c@{index}"]
    result = member.apply([f"{upstream.pull}/absent:1", *images])
    assert (result["failed"], result["changed"], result["msg"].count("registry_images[")) == (True, True, 1)
    assert result["msg"].startswith("registry_images[0]")
    prefix = upstream.pull.replace(":", "_")
    for name, tag in (("a", "1"), ("b", "pinned"), ("c", index)):
        copied = manifest(member, f"{prefix}/{name}", tag)
        assert archives.digest(copied) == index
        assert (
            len([manifest(member, f"{prefix}/{name}", one["digest"]) for one in json.loads(copied)["manifests"]]) == 2
        )
    (upstream.home / "data").rename(upstream.home / "lost")
    assert member.apply(images) == {"changed": False, "missing": []}


def test_helm_pulls_a_chart_without_a_login(start: Start, tmp_path: Path) -> None:
    member, digest = start(), archives.chart(tmp_path / "packaged.tgz", version="1.0.0+build.7")
    assert member.apply(charts=["packaged.tgz"])["missing"] == ["charts/shop:1.0.0_build.7"]
    helm = machine.conda("helm-4.2.0", "kubernetes-helm=4.2.0") / "helm"
    argv = [helm, "pull", f"oci://{member.pull}/charts/shop", "--version", "1.0.0+build.7", "--ca-file", member.ca]
    subprocess.run(argv, cwd=tmp_path, env={"HOME": str(tmp_path)}, check=True)
    assert archives.digest((tmp_path / "shop-1.0.0+build.7.tgz").read_bytes()) == digest


def test_only_current_accounts_write_and_only_on_the_push_port(start: Start, rendered: dict[str, Any]) -> None:
    member, ci = start(), rest.basic_auth(rendered["ci"]["user"], rendered["ci"]["password"])

    def upload(address: str, login: dict[str, str]) -> int:
        return member.request(address, "/v2/shop/blobs/uploads/", method="POST", headers=login).status

    assert [upload(member.pull, ci), upload(member.push, {}), upload(member.push, ci)] == [405, 401, 202]
    with pytest.raises(Failed, match="HTTP 401"):
        member.apply(state="verified", password="wrong")
    # As a bundle replaces it. The listener keeps running.
    (member.home / "new").write_text(rendered["htpasswd without users"])
    (member.home / "new").replace(member.home / "htpasswd")
    assert [upload(member.push, ci), upload(member.push, member.login)] == [401, 202]
    assert rendered["htpasswd without users"].strip() in rendered["htpasswd"]


def test_garbage_collection_frees_only_deleted_images(start: Start, tmp_path: Path) -> None:
    member, till = start(), {"name": "example.org/till:1", "archive": "till.tar"}
    image_id = archives.docker_archive(tmp_path / "shop.tar")
    archives.oci_archive(tmp_path / "till.tar")
    member.apply([SHOP, till])
    path = f"/v2/example.org/shop/manifests/{archives.digest(manifest(member, 'example.org/shop', '1'))}"
    assert member.request(member.pull, path, method="DELETE").status == 405
    assert member.request(member.push, path, method="DELETE", headers=member.login).status == 202
    blob = f"data/docker/registry/v2/blobs/sha256/*/{image_id.removeprefix('sha256:')}"
    assert list(member.home.glob(blob))
    machine.run(["docker-registry", "garbage-collect", str(member.home / "push.yml")])
    assert not list(member.home.glob(blob))
    source = f"docker://{member.pull}/example.org/till:1"
    machine.run(["skopeo", "--insecure-policy", "copy", "--all", source, f"dir:{tmp_path}/pulled"])


@pytest.fixture
def upstream_address(tmp_path: Path) -> Iterator[str]:
    """Serve the content of the member `other` without TLS, as containerd expects from an upstream on loopback."""
    address, storage = f"127.0.0.1:{free_ports(1)[0]}", {"filesystem": {"rootdirectory": f"{tmp_path}/other/data"}}
    (tmp_path / "upstream.yml").write_text(json.dumps({"version": 0.1, "http": {"addr": address}, "storage": storage}))
    with subprocess.Popen(["docker-registry", "serve", tmp_path / "upstream.yml"]) as process:
        yield address
        process.terminate()


def test_containerd_tries_the_members_and_then_upstream(start: Start, upstream_address: str, tmp_path: Path) -> None:
    """`ctr content fetch-object` uses containerd's resolver without a daemon."""
    machine.require({"ctr": "containerd"})
    member, other = start(), start("other")
    mirrored, only_upstream = (archives.oci_archive(tmp_path / f"{name}.tar", name.encode()) for name in "ab")
    own = member.options["name"]
    member.apply([{"name": name, "archive": "a.tar"} for name in (f"{upstream_address}/a:1", f"{own}/c:1")])
    other.apply([{"name": f"{own}/{name}:1", "archive": "b.tar"} for name in "ab"])
    lookup = "{{{{ lookup('ansible.builtin.template', '_hosts.toml.j2', template_vars={}) }}}}"
    templates = {name: lookup.format({"template_destpath": f"/{name}/hosts.toml"}) for name in (upstream_address, own)}
    files = evaluate_in_role(tmp_path / "node", "kubernetes_node", site("kubernetes_node", "registry"), templates)
    # The first member is down, the second lacks the image, and the third has it.
    moved = {"10.0.1.11:5043": f"127.0.0.1:{free_ports(1)[0]}", "10.0.2.11:5043": other.pull}
    moved |= {"10.0.3.11:5043": member.pull, own: member.pull, "/etc/holdfast/ca.crt": str(member.ca)}
    for name, text in files.items():
        directory = tmp_path / "certs.d" / moved.get(name, name)
        directory.mkdir(parents=True)
        (directory / "hosts.toml").write_text(re.sub("|".join(moved), lambda found: moved[found[0]], text))

    def fetch(reference: str) -> str:
        argv = ["/usr/bin/ctr", "content", "fetch-object", "--hosts-dir", str(tmp_path / "certs.d"), reference]
        return archives.digest(subprocess.run(argv, env={}, stdout=subprocess.PIPE, check=True).stdout)

    assert fetch(f"{member.pull}/c:1") == mirrored
    assert fetch(f"{upstream_address}/a:1") == mirrored
    assert fetch(f"{upstream_address}/b:1") == only_upstream


@pytest.fixture
def object_store(tmp_path: Path, rendered: dict[str, Any], tls: tuple[Path, Path]) -> Iterator[str]:
    """The address of a single SeaweedFS server with the bucket `images`."""
    key = s3.Credentials(rendered["s3_key"]["user"], rendered["s3_key"]["password"])
    credentials = [{"accessKey": rendered["s3_key"]["user"], "secretKey": rendered["s3_key"]["password"]}]
    identities = [{"name": "registry", "credentials": credentials, "actions": ["Admin"]}]
    (tmp_path / "s3.json").write_text(json.dumps({"identities": identities}))
    (tmp_path / "weed").mkdir()
    names = [f"{part}.port{kind}" for part in ("master", "volume", "filer", "s3") for kind in ("", ".grpc")]
    options: dict[str, Any] = dict(zip(names, free_ports(len(names)), strict=True))
    options |= {"dir": tmp_path / "weed", "ip": "127.0.0.1", "ip.bind": "127.0.0.1", "master.telemetry": "false"}
    options |= {"master.volumeSizeLimitMB": 256, "volume.max": 16, "s3": "true", "s3.port.iceberg": 0}
    options |= {"s3.config": tmp_path / "s3.json", "s3.cert.file": tls[0], "s3.key.file": tls[1]}
    weed = machine.conda(f"seaweedfs-{bucket.VERSION}", f"seaweedfs={bucket.VERSION}") / "weed"
    argv = [weed, "server", *(f"-{option}={value}" for option, value in options.items())]
    address, transport = f"127.0.0.1:{options['s3.port']}", rest.Transport(lambda: rest.tls_context(str(tls[0])))

    def create_bucket() -> bool:
        try:
            s3.send(transport, f"https://{address}", key, s3.Request("PUT", "/images"), 30)
        except (rest.UnreachableError, rest.FailedError):
            return False
        return True

    with (tmp_path / "weed.log").open("ab") as log, subprocess.Popen(argv, stdout=log, stderr=log) as process:
        try:
            eventually(create_bucket, 120, "SeaweedFS creates the bucket")
            yield address
        finally:
            process.kill()


def test_members_share_a_bucket_and_serve_its_blobs_themselves(object_store: str, start: Start, tmp_path: Path) -> None:
    first, second = start("first", object_store), start("second", object_store)
    # Above 32 MiB, the S3 driver copies a blob in parts.
    archives.docker_archive(tmp_path / "shop.tar", random.randbytes(34 << 20))  # noqa: S311 - incompressible data
    archives.chart(tmp_path / "shop.tgz")
    assert first.apply([SHOP], ["shop.tgz"]) == {"changed": True, "missing": [SHOP["name"], "charts/shop:1.0.0"]}
    assert not second.apply([SHOP], ["shop.tgz"], state="verified")["missing"]
    layer = json.loads(manifest(second, "example.org/shop", "1"))["layers"][0]["digest"]
    response = second.request(second.pull, f"/v2/example.org/shop/blobs/{layer}", timeout=60)
    assert (response.status, archives.digest(response.body)) == (200, layer)
    # The registry's name resolves to all members, so a client can continue an upload at another one.
    started = first.request(first.push, "/v2/shop/blobs/uploads/", method="POST", headers=first.login, timeout=60)
    path = f"{started.headers['Location'].partition(first.push)[2]}&digest={archives.digest(b'blob')}"
    assert second.request(second.push, path, method="PUT", data=b"blob", headers=second.login, timeout=60).status == 201
    assert not list((first.home / "data").iterdir())
