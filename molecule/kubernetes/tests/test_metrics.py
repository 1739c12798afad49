# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prometheus scrapes the entire cluster with the token that the site provides."""

from __future__ import annotations

from molecule.kubernetes.conftest import CONTROL, NODES, Cluster
from tests.metrics import asked
from tests.waiting import eventually


def test_every_api_server_and_kubelet_tells_how_it_is(cluster: Cluster) -> None:
    def all_scraped() -> bool:
        up = asked(cluster.lab, 'up{job=~"kubernetes.*"} == 1')
        scraped = {(sample["metric"]["job"], sample["metric"]["host"]) for sample in up}
        expected = {("kubernetes", host) for host in CONTROL} | {("kubernetes_node", host) for host in NODES}
        assert expected <= scraped, sorted(expected - scraped)
        return True

    eventually(all_scraped, 90, "all targets are scraped")


def test_it_is_known_which_nodes_are_ready(cluster: Cluster) -> None:
    ready = asked(cluster.lab, "holdfast_kubernetes_node_ready == 1")
    assert {sample["metric"]["host"] for sample in ready} == set(NODES)
