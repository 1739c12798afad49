# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Prometheus metric for certificate expiry."""

from __future__ import annotations

import subprocess
import time
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._certificate import expiry


def certificate(path: Path, days: int) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    make = [
        "openssl",
        "req",
        "-x509",
        "-newkey",
        "ec",
        "-pkeyopt",
        "ec_paramgen_curve:P-256",
        "-nodes",
        "-subj",
        "/CN=x",
    ]
    argv = [*make, "-keyout", path.with_suffix(".key"), "-out", path, "-days", str(days)]
    subprocess.run(argv, check=True, capture_output=True)


def test_expiry_is_exported_for_the_leaf_certificate_only(tmp_path: Path) -> None:
    certificate(tmp_path / "pki/etcd/etcd.crt", 5)
    certificate(tmp_path / "pki/etcd/ca.crt", 9)
    file = tmp_path / "new/metrics/certificates.prom"
    assert expiry.main(str(file), str(tmp_path / "pki")) == 0
    lines = [line for line in file.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
    (name, value), (deprecated_name, deprecated_value) = (line.split(" ") for line in lines)
    assert name == 'holdfast_certificate_expiry_timestamp_seconds{service="etcd",certificate="etcd"}'
    assert deprecated_name == 'holdfast_certificate_end_seconds{service="etcd",certificate="etcd"}'
    assert deprecated_value == value
    assert abs(int(value) - time.time() - 5 * 86400) < 60
    assert oct(file.stat().st_mode)[-3:] == "644"


def test_a_symlinked_certificate_is_exported_until_it_is_uninstalled(tmp_path: Path) -> None:
    certificate(tmp_path / "vendor/shop.crt", 5)
    (tmp_path / "pki/shop").mkdir(parents=True)
    (tmp_path / "pki/shop/shop.crt").symlink_to(tmp_path / "vendor/shop.crt")
    assert '{service="shop",certificate="shop"}' in expiry.metrics(tmp_path / "pki")[0]
    (tmp_path / "vendor/shop.crt").unlink()
    text, problems = expiry.metrics(tmp_path / "pki")
    assert "shop" not in text
    assert not problems


def test_unreadable_certificate_does_not_hide_the_others(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    certificate(tmp_path / "pki/b/b.crt", 5)
    (tmp_path / "pki/a").mkdir()
    (tmp_path / "pki/a/a.crt").write_text("x", encoding="utf-8")
    file = tmp_path / "certificates.prom"
    assert expiry.main(str(file), str(tmp_path / "pki")) == 1
    assert 'certificate="b"' in file.read_text(encoding="utf-8")
    assert f"{tmp_path}/pki/a/a.crt: " in capsys.readouterr().err
