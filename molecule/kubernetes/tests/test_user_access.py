# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user can access the cluster with the kubeconfig that the playbook issues."""

from __future__ import annotations

import base64
import json
from datetime import UTC, datetime, timedelta
from pathlib import Path

from cryptography import x509

from molecule.kubernetes.conftest import CONTROL, Cluster
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded

WHOAMI = "file=$(mktemp); cat > $file; kubectl --kubeconfig $file auth whoami -o json; rm $file"


def test_a_kubeconfig_has_the_requested_user_groups_and_lifetime(cluster: Cluster, tmp_path: Path) -> None:
    file = tmp_path / "anna.kubeconfig"
    variables = {"kubeconfig_user": "anna", "kubeconfig_groups": "developers,sales", "kubeconfig_for": "2h"}
    extra_vars = json.dumps({**variables, "kubeconfig_file": str(file)})
    assert_succeeded(cluster.lab.play(ROOT / "playbooks/kubeconfig.yml", "-e", extra_vars))
    text = file.read_text(encoding="utf-8")
    user_info = json.loads(cluster.lab.run(CONTROL[0], WHOAMI, text))["status"]["userInfo"]
    assert user_info["username"] == "anna"
    assert set(user_info["groups"]) == {"developers", "sales", "system:authenticated"}
    certificate = base64.b64decode(json.loads(text)["users"][0]["user"]["client-certificate-data"])
    remaining = x509.load_pem_x509_certificate(certificate).not_valid_after_utc - datetime.now(UTC)
    assert timedelta(hours=1, minutes=50) < remaining <= timedelta(hours=2)
