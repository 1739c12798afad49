# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Credentials for namespaces. The scenario kubernetes_apps rotates one under load."""

from __future__ import annotations

import base64
import json
import time
from typing import Any

from kubernetes import client

from tests.integration.helm.conftest import Site, deployment

SECRETS = {"redis": {"shop": {"rotation": "dual"}}, "rabbitmq": {"shop": {"rotation": "alternate"}}}


def deliver(site: Site, *entries: dict[str, Any], ca: str = "roots", code: int = 0) -> str:
    site.write("ca.crt", ca)
    module = {
        "entries": "{{ lookup('holdfast.platform.kubernetes_credentials', declared).entries }}",
        "ca": str(site.directory / "ca.crt"),
        "kubeconfig": str(site.cluster.kubeconfig),
    }
    tasks = [{"holdfast.platform.secrets": {"extra": SECRETS}}, {"holdfast.platform.kubernetes_credentials": module}]
    declared = [{"namespace": site.namespace, **entry} for entry in entries]
    place = {"address": "127.0.0.1", "zone": "a", "site_domain": "north.test"}
    run = site.play(tasks, "--diff", "-vvv", services=("redis", "rabbitmq"), declared=declared, **place)
    output = run.communicate()[0]
    assert run.returncode == code, output
    return output


def data(site: Site, name: str) -> dict[str, str]:
    encoded = site.core.read_namespaced_secret(name, site.namespace).data
    return {key: base64.b64decode(value).decode() for key, value in encoded.items()}


def create(site: Site, manifest: dict[str, Any]) -> Any:
    return json.loads(
        site.cluster.kubectl("create", "-n", site.namespace, "-ojson", "-f-", stdin=json.dumps(manifest)).stdout
    )


def test_the_life_cycle_of_a_secret(site: Site) -> None:
    cache = {"name": "cache", "secret": "redis/shop"}
    queue = {"name": "queue", "secret": "rabbitmq/shop", "keys": {"url": "amqps://$username@$host:$port/$$"}}
    output = deliver(site, cache, queue)
    redis, rabbitmq = data(site, "cache"), data(site, "queue")
    assert redis.pop("password") not in output
    endpoint = {"host": "redis.north.test", "addresses": "127.0.0.1", "port": "6379", "sentinel_port": "26379"}
    endpoint |= {"topology": "sentinel", "sentinel_master": "holdfast"}
    assert redis == {"type": "redis", "username": "shop", "ca.crt": "roots", **endpoint}
    assert rabbitmq["url"] == "amqps://shop_a@rabbitmq.north.test:5671/$"
    policies = client.NetworkingV1Api(site.api)
    assert policies.list_namespaced_network_policy(site.namespace).items == []

    policies.create_namespaced_network_policy(
        site.namespace, {"metadata": {"name": "deny"}, "spec": {"podSelector": {}}}
    )
    workload = deployment(volumes=[{"name": "cache", "secret": {"secretName": "cache"}}])
    owner = {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "name": "web",
        "uid": create(site, workload)["metadata"]["uid"],
    }
    pod = {"apiVersion": "v1", "kind": "Pod", "spec": workload["spec"]["template"]["spec"]}
    create(site, pod | {"metadata": {"name": "owned", "ownerReferences": [owner]}})
    create(site, pod | {"metadata": {"name": "bare"}})
    time.sleep(1)  # the resolution of timestamps
    assert f"Pod {site.namespace}/bare has old credentials" in deliver(site, cache, ca="new roots")
    assert [secret.metadata.name for secret in site.core.list_namespaced_secret(site.namespace).items] == ["cache"]
    (rule,) = policies.read_namespaced_network_policy("credentials-cache", site.namespace).spec.egress
    assert [port.port for port in rule.ports] == [6379, 26379]

    assert "changed=0" in deliver(site, cache, ca="new roots")
    assert client.AppsV1Api(site.api).read_namespaced_deployment("web", site.namespace).metadata.generation == 2


def test_an_unknown_placeholder_is_refused_by_key(site: Site) -> None:
    output = deliver(site, {"name": "cache", "secret": "redis/shop", "keys": {"url": "$user"}}, code=2)
    assert "kubernetes_apps_credentials[0].keys.url: has an unknown placeholder" in output
