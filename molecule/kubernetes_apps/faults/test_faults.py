# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes and faults while customers order. The zone loss comes last, because the zone stays down."""

from __future__ import annotations

import base64
import re
import ssl
import time

import pytest

from molecule.kubernetes_apps.conftest import Shop
from tests.operating import Holdfast
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually

ADMIN = "lookup('holdfast.platform.user', 'registry/admin', 'holdfast')"
PUSH = """set -e; cd $(mktemp -d); export HOME=$PWD SSL_CERT_FILE=/etc/holdfast/ca.crt; mkdir -p tiny/templates
printf 'apiVersion: v2\\nname: tiny\\nversion: 1.0.0\\n' > tiny/Chart.yaml
printf 'apiVersion: v1\\nkind: ConfigMap\\nmetadata:\\n  name: tiny\\n' > tiny/templates/tiny.yaml
helm registry login {registry} --username {user} --password-stdin; helm package tiny
helm push tiny-1.0.0.tgz oci://{registry}/private 2>&1"""


def test_a_rotation_fails_no_request(shop: Shop) -> None:
    def user() -> str:
        return base64.b64decode(shop.core.read_namespaced_secret("database", "shop").data["username"]).decode()

    old_user, old_pods = user(), {pod.metadata.name for pod in shop.pods()}
    # A checkout opens four TLS connections. Four of them a second overload a lab on two cores.
    with shop.load("POST", "/checkout", interval=2) as load:
        Holdfast(shop.lab)("rotate", "postgresql/shop_app,rabbitmq/shop_app,redis/shop_app", "--yes")
        time.sleep(3)  # with the old password revoked
    print(f"rotation: {load}")
    assert load.failures == []
    assert {old_user, user()} == {"shop_app_a", "shop_app_b"}
    assert old_pods.isdisjoint(pod.metadata.name for pod in shop.pods())
    eventually(lambda: set(load.responses) <= shop.orders(), 30, "all orders are stored")
    assert set(load.responses) <= shop.cached()
    assert_unchanged(shop.deploy("kubernetes_apps"))


def test_an_upgrade_to_a_missing_image_is_explained_and_rolled_back(shop: Shop) -> None:
    pods = {pod.metadata.name for pod in shop.pods()}
    with shop.load("POST", interval=1) as load:  # more, beside Helm, can cost the controller manager its lease
        run = shop.deploy("kubernetes_apps", shop_tag="missing", shop_timeout="25s")
    output = " ".join(run.stdout.split())
    assert run.returncode
    assert "kubernetes_apps_releases.shop" in output
    assert "lab/python:missing" in output
    assert "rolled back to revision" in output
    assert load.responses
    assert load.failures == []
    assert {pod.metadata.name for pod in shop.pods()} == pods
    Holdfast(shop.lab)("verify", "kubernetes_apps")


def test_a_chart_is_pulled_by_digest_from_a_registry_with_a_login(shop: Shop) -> None:
    registry, user = "registry.apps.internal:5044", shop.lab.evaluate(ADMIN)
    output = shop.lab.run("control-c1", PUSH.format(registry=registry, user=user), shop.lab.secret("registry/admin"))
    digest = re.findall(r"Digest: (\S+)", output)[0]
    password = "{{ lookup('holdfast.platform.secret', 'registry/admin') }}"
    release = {"chart": f"oci://{registry}/private/tiny", "digest": digest, "username": user, "password": password}
    declared = shop.lab.evaluate("kubernetes_apps_releases")

    for wrong in ({"password": "not the password"}, {"digest": f"sha256:{'0' * 64}"}):
        run = shop.deploy("kubernetes_apps", kubernetes_apps_releases=declared | {"tiny": release | wrong})
        assert "kubernetes_apps_releases.tiny: cannot download the chart" in " ".join(run.stdout.split())
    assert_succeeded(shop.deploy("kubernetes_apps", kubernetes_apps_releases=declared | {"tiny": release}))
    assert shop.core.read_namespaced_config_map("tiny", "tiny")
    assert_succeeded(shop.deploy("kubernetes_apps"))  # uninstalls the release, which `verify` would report


def test_the_gateway_serves_a_renewed_certificate_without_a_restart(shop: Shop) -> None:
    def serial() -> str:
        with shop.connect("application-a1", 30443, "gateway.apps.internal") as connection:
            return str(connection.getpeercert()["serialNumber"])

    def containers() -> set[str]:
        return {pod.status.container_statuses[0].container_id for pod in shop.pods("traefik")}

    old, running = serial(), containers()
    shop.lab.run("application-a1", "rm /etc/holdfast/pki/kubernetes_gateway/gateway.crt")
    assert_succeeded(shop.deploy("kubernetes_gateway"))
    eventually(lambda: serial() != old, 30, "the new certificate is served")
    assert containers() == running


@pytest.mark.full
def test_a_ca_rotation_reaches_the_gateway_the_registry_and_the_pods(shop: Shop) -> None:
    old = shop.lab.run("edge-c1", "cat /etc/holdfast/ca.crt")
    Holdfast(shop.lab)("rotate", "pki/ca", "--yes")
    new = shop.lab.run("edge-c1", "cat /etc/holdfast/ca.crt")
    assert old not in new
    assert base64.b64decode(shop.core.read_namespaced_secret("database", "shop").data["ca.crt"]).decode() == new
    shop.tls = ssl.create_default_context(cadata=new)
    number = shop.request("POST", path="/checkout")
    eventually(lambda: number in shop.orders(), 30, "the order is replicated")
    Holdfast(shop.lab)("verify", "registry,kubernetes_gateway,kubernetes_apps")


def test_a_rolling_update_of_traefik_fails_no_request(shop: Shop) -> None:
    pods = {pod.metadata.name for pod in shop.pods("traefik")}
    with shop.load("POST") as load:
        assert_succeeded(shop.deploy("kubernetes_apps", lab_traefik_log="WARN"))
        time.sleep(8)  # until the last old pod has closed its connections
    print(f"rolling update of Traefik: {load}")
    assert pods.isdisjoint(pod.metadata.name for pod in shop.pods("traefik"))
    assert load.responses
    assert load.failures == []


def test_requests_fail_for_at_most_ten_seconds_after_a_zone_loss(shop: Shop) -> None:
    with shop.load("GET") as load:
        time.sleep(3)
        killed = time.monotonic()
        shop.lab.stop("application-a1")
        shop.lab.stop("data-a1")

        def is_marked_unreachable() -> bool:
            conditions = shop.core.read_node("application-a1").status.conditions
            return any(one.type == "Ready" and one.status == "Unknown" for one in conditions)

        eventually(is_marked_unreachable, 120, "the cluster has noticed the loss")
        time.sleep(5)
    window = max((started - killed for started, _ in load.failures), default=0)
    print(f"zone loss: {load}, the last of them started {window:.1f} s after the loss")
    assert load.responses
    assert window <= 10

    def is_stored() -> bool:
        try:
            return bool(shop.request("POST"))
        except OSError:
            return False

    eventually(is_stored, 90, "orders are stored again")
