# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prometheus scrapes the entire cluster with the token that the site provides."""

from __future__ import annotations

from molecule.kubernetes.conftest import CONTROL, NODES, Cluster
from tests.metrics import instant_query
from tests.waiting import eventually


def test_every_api_server_and_kubelet_is_scraped(cluster: Cluster) -> None:
    def all_scraped() -> bool:
        up = instant_query(cluster.lab, 'up{job=~"kubernetes.*"} == 1')
        scraped = {(sample["metric"]["job"], sample["metric"]["host"]) for sample in up}
        expected = {("kubernetes", host) for host in CONTROL} | {("kubernetes_node", host) for host in NODES}
        assert expected <= scraped, sorted(expected - scraped)
        return True

    eventually(all_scraped, 90, "all targets are scraped")


def test_every_node_reports_its_readiness(cluster: Cluster) -> None:
    ready = instant_query(cluster.lab, "holdfast_kubernetes_node_ready == 1")
    assert {sample["metric"]["host"] for sample in ready} == set(NODES)
