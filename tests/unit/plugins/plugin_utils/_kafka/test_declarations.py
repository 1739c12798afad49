# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kafka's variables."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._kafka import declarations
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

MEMBERS = [{"name": zone, "zone": zone} for zone in "abc"]
VALID = {"kafka_brokers": list("abc"), "kafka_controllers": list("abc"), "kafka_topics": {"t": {}}, "kafka_users": {}}


def user(**acl):
    return {"kafka_users": {"shop": {"secret": "kafka/shop", "acls": [acl]}}}


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"kafka_controllers": ["a", "b"]}, "are not in 3 zones"),
        ({"kafka_brokers": list("abcd")}, "does not run the service kafka"),
        ({"kafka_topics": {"a b": {}}}, "not a valid name"),
        ({"kafka_topics": {"t": {"partition": 3}}}, "did you mean 'partitions'"),
        ({"kafka_topics": {"t": {"replicas": 4}}}, "kafka_topics.t.replicas (4): exceeds the brokers"),
        ({"kafka_topics": {"t": {"replicas": 2}}}, "none of its brokers could ever restart"),
        ({"kafka_users": {"holdfast": {"secret": "kafka/x"}}}, "not a valid name"),
        (user(topic="t", operations=["raed"]), "did you mean 'read'"),
        (user(topic="t", group="g", operations=["read"]), "must name one resource"),
        (user(topic="a*b", operations=["read"]), "kafka_users.shop.acls[0].topic"),
    ],
)
def test_an_error_names_its_key(changes, message) -> None:
    declarations.validate(VALID, MEMBERS)
    with pytest.raises(InvalidError) as error:
        declarations.validate(VALID | changes, MEMBERS)
    assert message in str(error.value)


def test_only_a_star_after_a_name_is_a_prefix() -> None:
    declared = [{"topic": "*"}, {"group": "shop-*", "deny": True}, {"cluster": True}]
    assert declarations.acls([acl | {"operations": ["describe"]} for acl in declared]) == [
        ["allow", "describe", "topic", "literal", "*"],
        ["deny", "describe", "group", "prefixed", "shop-"],
        ["allow", "describe", "cluster", "literal", "kafka-cluster"],
    ]


def test_a_value_cannot_add_a_setting() -> None:
    text = declarations.properties({"a": "x\nsuper.users=é\\", "b": [True, 1]})
    assert text == "a=x\\u000asuper.users=\\u00e9\\u005c\nb=true,1\n"


def test_node_ids_are_stored_on_disk_and_must_not_change() -> None:
    assert declarations.node_id("data-a1") == 901745
