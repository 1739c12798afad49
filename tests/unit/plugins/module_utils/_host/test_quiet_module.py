# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Modules with secrets in free-form arguments keep them out of the host's journal."""

from __future__ import annotations

import pytest

from tests.unit.module_process import check_module

SECRET = "Planted0ValueOfNoSecret"
#: Runs a module, and prints what it sends to syslog on stderr.
RUNNER = """
import runpy, sys, syslog
sys.modules["systemd"] = None
syslog.syslog = lambda _priority, message: print(message, file=sys.stderr)
runpy.run_module(sys.argv.pop(), run_name="__main__", alter_sys=True)
"""
NO_CLUSTER = {"kubeconfig": "/nonexistent"}
OBJECT = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a", "namespace": "b"}, "data": {"key": SECRET}}


def logged(module, arguments):
    """Return what a module logs in a task without `no_log`."""
    return check_module(module, {**arguments, "_ansible_no_log": False}, ("-c", RUNNER)).stderr


@pytest.mark.parametrize(
    ("module", "arguments"),
    [
        ("helm_releases", {**NO_CLUSTER, "releases": {"shop": {"values": {"key": SECRET}}}}),
        (
            "kubernetes_credentials",
            {**NO_CLUSTER, "ca": "/nonexistent", "entries": [{"namespace": "b", "name": "a", "data": {"key": SECRET}}]},
        ),
        ("kubernetes_objects", {**NO_CLUSTER, "name": "a", "objects": [OBJECT]}),
        ("postgresql_state", {"hosts": ["/nonexistent"], "roles": {"shop": {"password": SECRET}}}),
    ],
)
def test_secrets_are_not_logged(module, arguments):
    assert SECRET not in logged(module, arguments)


def test_an_ordinary_module_logs_its_arguments(closed_url):
    files = dict.fromkeys(("ca", "certificate", "key"), "/nonexistent")
    assert closed_url in logged("etcd_auth", {**files, "endpoints": [closed_url], "password": SECRET})
