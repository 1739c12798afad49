# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the expiry times of a host's certificates to a metrics file.

This runs on hosts as a standalone script, so it imports nothing from the collection.
Arguments: the output file, and the directory that contains one certificate directory per service.
"""

from __future__ import annotations

import ssl
import subprocess
import sys
from pathlib import Path

#: The metric's name, and its deprecated name.
NAMES = ("holdfast_certificate_expiry_timestamp_seconds", "holdfast_certificate_end_seconds")


def expiry_time(certificate: Path) -> float:
    """Return a certificate's expiry time as a Unix timestamp. Raises ValueError if it cannot be read."""
    argv = ["openssl", "x509", "-noout", "-enddate", "-in", str(certificate)]
    result = subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    name, _, date = result.stdout.strip().partition("=")
    if result.returncode or name != "notAfter":
        raise ValueError(f"{certificate}: {result.stderr.strip()}")
    return ssl.cert_time_to_seconds(date)


def certificates(directory: Path, service: str = "*") -> list[Path]:
    """List the certificates of one service, or of all, without CA certificates.

    A symlink dangles once its service is uninstalled, and is skipped.
    """
    return sorted(path for path in directory.glob(f"{service}/*.crt") if path.name != "ca.crt" and path.exists())


def metrics(directory: Path) -> tuple[str, list[str]]:
    """Return the metrics and any read errors."""
    samples, problems = [], []
    for path in certificates(directory):
        labels = f'service="{path.parent.name}",certificate="{path.stem}"'
        try:
            samples.append(f"{{{labels}}} {expiry_time(path):.0f}")
        except ValueError as error:
            problems.append(str(error))
    lines = []
    for name in NAMES:
        lines += [f"# HELP {name} Expiry time of a certificate.", f"# TYPE {name} gauge"]
        lines += [f"{name}{sample}" for sample in samples]
    return "\n".join(lines) + "\n", problems


def main(file: str, directory: str) -> int:
    """Write the metrics file atomically."""
    text, problems = metrics(Path(directory))
    path = Path(file)
    path.parent.mkdir(parents=True, exist_ok=True)
    temporary = path.with_name(f".{path.name}.new")
    temporary.write_text(text, encoding="utf-8")
    temporary.chmod(0o644)
    temporary.replace(path)
    print(*problems, sep="\n", file=sys.stderr, end="")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
