# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The JVM's truststore, with this machine's JDK."""

from __future__ import annotations

import re
import shutil
import subprocess
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import truststore
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

KEYTOOL = shutil.which("keytool")
JDK = Path(KEYTOOL or "/bin/keytool").resolve().parents[1]

pytestmark = pytest.mark.skipif(KEYTOOL is None, reason="needs keytool")


def aliases(store):
    """The JVM opens the truststore without a password."""
    listed = subprocess.run(
        [KEYTOOL, "-list", "-keystore", store], input="\n", capture_output=True, text=True, check=True
    )
    return set(re.findall(r"(?m)^(.+?), .*trustedCertEntry", listed.stdout))


def test_declared_certificates_are_added_to_those_of_the_jdk(certificate, tmp_path):
    pem = certificate.read_text()
    truststore.build(JDK, f"{pem}# a comment\n{pem}".replace("\n", "\r\n"), tmp_path / "truststore")
    own = aliases(JDK / "lib/security/cacerts")
    assert own
    assert aliases(tmp_path / "truststore") == own | {"holdfast-0", "holdfast-1"}


def test_damaged_certificate_leaves_the_previous_truststore(tmp_path):
    (tmp_path / "truststore").write_text("previous")
    with pytest.raises(Failed, match="certificate 1 cannot be trusted"):
        truststore.build(JDK, "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----", tmp_path / "truststore")
    assert {path.name: path.read_text() for path in tmp_path.iterdir()} == {"truststore": "previous"}
