# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster is part of the site."""

from __future__ import annotations

import shlex
from contextlib import suppress

from kubernetes import client

from molecule.kubernetes_apps.conftest import Shop
from tests.logs import Logs
from tests.operating import Holdfast
from tests.waiting import eventually


def test_an_order_through_the_edge_reaches_what_the_namespace_asked_for(shop: Shop) -> None:
    number = shop.request("POST", path="/checkout")
    eventually(lambda: number in shop.orders(), 30, "the order is replicated")
    eventually(lambda: number in shop.cached(), 30, "the order is cached")
    queues = "rabbitmqctl -q list_queues --no-table-headers -p shop name messages"
    eventually(lambda: shop.lab.run("shared-c1", queues).split() == ["orders", "1"], 30, "the order is queued")


def test_connect_knows_the_created_database_and_user(shop: Shop) -> None:
    settings = Holdfast(shop.lab).json("connect", "postgresql", "--user", "shop_app")
    assert (settings["user"], settings["settings"]["databases"]) == ("shop_app_a", ["shop"])


def test_an_ingress_is_served_through_the_edge(shop: Shop) -> None:
    backend = {"service": {"name": "shop", "port": {"number": 80}}}
    rule = {"host": "old.apps.internal", "http": {"paths": [{"path": "/", "pathType": "Prefix", "backend": backend}]}}
    client.NetworkingV1Api(shop.api).create_namespaced_ingress(
        "shop", {"metadata": {"name": "old"}, "spec": {"rules": [rule]}}
    )

    def response() -> str:
        with suppress(OSError):
            return shop.request(name="old.apps.internal")
        return ""

    assert eventually(response, 30, "the Ingress is served") in {pod.metadata.name for pod in shop.pods()}


def test_the_logs_of_pods_and_the_audit_log_reach_the_log_store(shop: Shop) -> None:
    logs = Logs(shop.lab)
    record = logs.wait_for_record(f"stored order {shop.request('POST')}")
    assert (record["namespace"], record["service"]) == ("shop", "shop")
    assert record["pod"] in {pod.metadata.name for pod in shop.pods()}
    events = eventually(lambda: logs.audit_events("kubernetes-admin"), 60, "the audit log has events")
    assert {(event["host"], event["tier"]) for event in events} == {("control-c1", "audit")}


def test_the_edge_reaches_the_pod_of_each_zone(shop: Shop) -> None:
    assert sorted(pod.spec.node_name for pod in shop.pods()) == ["application-a1", "application-b1"]
    assert {shop.request() for _ in range(20)} == {pod.metadata.name for pod in shop.pods()}


def test_a_node_that_checks_its_gateway_reaches_its_own_pod(shop: Shop) -> None:
    for node in ("application-a1", "application-b1"):
        subject = f"openssl s_client -connect {shop.lab.address(node)}:30443 </dev/null 2>/dev/null | grep ^subject"
        subjects = shop.lab.run(node, f"for _ in $(seq 12); do {subject}; done").splitlines()
        assert [node in line for line in subjects] == [True] * 12


def test_the_namespace_reaches_only_the_ports_of_its_service(shop: Shop) -> None:
    pod = shop.pods()[0]
    process = f"$(grep -l {pod.metadata.uid.replace('-', '_')} /proc/[0-9]*/cgroup | head -1 | cut -d/ -f3)"

    def connects(port: int, *, from_pod: bool) -> bool:
        script = f"import socket; socket.create_connection(('{shop.lab.address('data-c1')}', {port}), 3); print('open')"
        command = f"{f'nsenter -t {process} -n ' if from_pod else ''}python3 -c {shlex.quote(script)}"
        return "open" in shop.lab.run(pod.spec.node_name, command, check=False)

    assert connects(5000, from_pod=True)
    assert connects(6432, from_pod=False)
    assert not connects(6432, from_pod=True)


def test_prometheus_scrapes_the_pods(shop: Shop) -> None:
    def scraped(metric: str) -> set[str]:
        return {labels["pod"] for labels in shop.query(metric)}

    for metric, namespace in {"shop_orders_total": "shop", "traefik_config_reloads_total": "traefik"}.items():
        expected = {pod.metadata.name for pod in shop.pods(namespace)}
        assert len(expected) == 2
        eventually(lambda metric=metric, expected=expected: scraped(metric) >= expected, 90, f"{metric} is scraped")


def test_a_claim_gets_a_volume_on_demand(shop: Shop) -> None:
    claim = {
        "storageClassName": "local-path",
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Mi"}},
    }
    container = {
        "name": "writer",
        "image": shop.pods()[0].spec.containers[0].image,
        "command": ["sh", "-c", "echo written > /data/file"],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}],
    }
    volume = {"name": "data", "persistentVolumeClaim": {"claimName": "data"}}
    pod = {"restartPolicy": "Never", "containers": [container], "volumes": [volume]}
    shop.core.create_namespaced_persistent_volume_claim("default", {"metadata": {"name": "data"}, "spec": claim})
    shop.core.create_namespaced_pod("default", {"metadata": {"name": "writer"}, "spec": pod})
    try:
        eventually(lambda: shop.pods("default")[0].status.phase == "Succeeded", 120, "the pod has written")
        node = shop.pods("default")[0].spec.node_name
        assert shop.lab.run(node, "cat /srv/volumes/local-path/*_default_data/file") == "written\n"
    finally:
        shop.core.delete_namespaced_pod("writer", "default")
        shop.core.delete_namespaced_persistent_volume_claim("data", "default")
    eventually(lambda: not shop.lab.run(node, "ls /srv/volumes/local-path"), 120, "the volume is deleted")


def test_a_claim_without_a_provisioner_raises_the_alert(shop: Shop) -> None:
    claim = {
        "storageClassName": "none",
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Mi"}},
    }
    shop.core.create_namespaced_persistent_volume_claim("shop", {"metadata": {"name": "stuck"}, "spec": claim})
    try:
        alert = 'ALERTS{alertname="VolumeClaimUnbound", exported_namespace="shop", persistentvolumeclaim="stuck"}'
        eventually(lambda: len(shop.query(alert)) == 1, 120, "the alert is pending")
    finally:
        shop.core.delete_namespaced_persistent_volume_claim("stuck", "shop")
    assert shop.query('ALERTS{service="kubernetes_apps", alertname="MetricsMissing"}') == []
