# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The truststore of a member's JVM, which the S3 client uses: the JDK's CAs and the declared ones.

It is rebuilt before each start, because an upgrade of Elasticsearch replaces the JDK.
"""

from __future__ import annotations

import os
import re
import shutil
import sys
from pathlib import Path

from .._host.run import Failed, run

BUNDLED_JDK = "/usr/share/elasticsearch/jdk"
DECLARED = Path("/etc/holdfast/elasticsearch/trusted.crt")
TRUSTSTORE = Path("/etc/elasticsearch/truststore")
#: The well-known password of a JDK's `cacerts`, which holds no secret.
PASSWORD = "changeit"  # noqa: S105


def build(jdk: Path, certificates: str, target: Path) -> None:
    """Replace the target with the JDK's truststore plus the certificates in a PEM text. Raises Failed or OSError."""
    draft = target.with_suffix(".new")
    shutil.copyfile(jdk / "lib/security/cacerts", draft)
    keytool = [str(jdk / "bin/keytool"), "-importcert", "-noprompt", "-keystore", str(draft), "-storepass", PASSWORD]
    try:
        for number, pem in enumerate(re.findall(r"(?s)-----BEGIN CERT.+?-----END CERTIFICATE-----", certificates)):
            result = run([*keytool, "-alias", f"holdfast-{number}"], stdin=f"{pem}\n", check=False)
            if result.status:
                raise Failed(f"certificate {number + 1} cannot be trusted: {(result.out + result.err).strip()}")
        draft.chmod(0o644)
        draft.replace(target)
    finally:
        draft.unlink(missing_ok=True)


def main() -> int:
    """Build the truststore. systemd passes the service's environment."""
    try:
        build(Path(os.environ.get("ES_JAVA_HOME") or BUNDLED_JDK), DECLARED.read_text(encoding="utf-8"), TRUSTSTORE)
    except (Failed, OSError) as error:
        print(f"{DECLARED}: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
