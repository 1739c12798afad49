# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects that would be lost by deleting a namespace or a CustomResourceDefinition."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import client as kube
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import dependents
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.applyset import Key

Object = dict[str, Any]
SHOP: Object = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
WIDGETS: Object = {"kind": "CustomResourceDefinition", "metadata": {"name": "widgets.test"}}
WIDGETS["apiVersion"] = "apiextensions.k8s.io/v1"
QUOTA = Key("", "ResourceQuota", "shop", "quota")


def contained(kind: str, name: str, owner: str = "", version: str = "v1") -> Object:
    owners = {"ownerReferences": [{"uid": owner}]} if owner else {}
    return {"apiVersion": version, "kind": kind, "metadata": {"namespace": "shop", "name": name, "uid": name, **owners}}


@pytest.mark.parametrize(
    ("found", "lost"),
    [
        pytest.param([contained("ResourceQuota", "quota")], [], id="declared object"),
        pytest.param(
            [contained("ResourceQuota", "theirs")],
            ["ResourceQuota shop/theirs"],
            id="foreign object of a declared kind",
        ),
        pytest.param(
            [contained("ConfigMap", "kube-root-ca.crt"), contained("ServiceAccount", "default")],
            [],
            id="namespace defaults",
        ),
        pytest.param(
            [contained("Event", "x"), contained("Lease", "x"), contained("Endpoints", "x")], [], id="transient objects"
        ),
        pytest.param(
            [
                contained("Deployment", "web", version="apps/v1"),
                contained("ReplicaSet", "web-1", "web"),
                contained("Pod", "p", "web-1"),
            ],
            ["Deployment.apps shop/web"],
            id="dependents count as their owner",
        ),
        pytest.param([contained("Secret", "s", "far-away")], ["Secret shop/s"], id="owner is elsewhere"),
        pytest.param(
            [{"apiVersion": "x/v1", "kind": "Sum", "metadata": {"name": "x"}}], [], id="object that is not persisted"
        ),
    ],
)
def test_only_foreign_objects_count_as_data_loss(found: list[Object], lost: list[str]) -> None:
    assert [str(key) for key in dependents.unmanaged_objects(found, {QUOTA})] == lost


@pytest.mark.parametrize(
    ("live", "lost", "unavailable_apis", "name", "description"),
    [
        (SHOP, 0, [], "", ""),
        (SHOP, 1, [], "namespace/shop", "contains 1 unmanaged object (Pod shop/0)"),
        (
            SHOP,
            7,
            [],
            "namespace/shop",
            "contains 7 unmanaged objects (Pod shop/0, Pod shop/1, Pod shop/2, Pod shop/3, ",
        ),
        (SHOP, 0, ["x/v1"], "namespace/shop", "may contain objects of x/v1, whose API is currently unavailable"),
        (WIDGETS, 0, ["x/v1"], "", ""),
        ({**SHOP, "apiVersion": "x.test/v1"}, 0, [], "", ""),
        (WIDGETS, 1, [], "definition/widgets.test", "contains 1 unmanaged object"),
    ],
)
def test_data_loss_has_a_confirmation_name_and_a_description(
    live: Object, lost: int, unavailable_apis: list[str], name: str, description: str
) -> None:
    loss = dependents.describe_loss(
        live, [Key("", "Pod", "shop", str(number)) for number in range(lost)], unavailable_apis
    )
    assert (loss.name if loss else "") == name
    assert description in (loss.what if loss else "")


@pytest.mark.parametrize(("phase", "lost"), [("Bound", ["PersistentVolumeClaim shop/data"]), ("Released", [])])
def test_persistent_volume_is_in_use_only_while_bound(phase: str, lost: list[str]) -> None:
    claim = {"name": "data", "namespace": "shop", "uid": "1"}
    live = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "a-1"}, "spec": {"claimRef": claim}}
    live["status"] = {"phase": phase}
    client = kube.Client(kube.Access("https://127.0.0.1:1", ""))  # never called
    found = dependents.unmanaged_objects(dependents.contents(client, live, []), ())
    assert [str(key) for key in found] == lost
    assert dependents.confirmation_name(live) == "volume/a-1"


@pytest.mark.parametrize(
    ("key", "stays"),
    [
        (Key("", "Namespace", "", "shop"), True),
        (QUOTA, True),
        (Key("", "ResourceQuota", "other", "quota"), False),
        (Key("", "Namespace", "", "other"), False),
        (Key("storage.k8s.io", "StorageClass", "", "fast"), False),
    ],
)
def test_kept_namespace_keeps_the_objects_inside_it(key: Key, stays: bool) -> None:
    assert dependents.is_kept(key, {Key("", "Namespace", "", "shop")}) is stays
