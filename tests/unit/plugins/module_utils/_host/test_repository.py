# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Built-in repositories, with the real apt in a temporary root and a signed repository on the loopback interface."""

from __future__ import annotations

import functools
import hashlib
import shutil
import subprocess
import tempfile
import threading
from collections.abc import Iterator
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host import packages, repository, signing_key
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run

pytestmark = pytest.mark.skipif(not (shutil.which("gpg") and shutil.which("apt-get")), reason="needs gpg and apt-get")

INDEX = b"Package: shop\nVersion: 3.1.0\nArchitecture: all\nFilename: shop.deb\nSize: 1\n"
VALID = {"uris": "https://apt.example.org", "suites": "stable", "key": signing_key.BEGIN, "fingerprint": "A" * 40}


@pytest.fixture(scope="module")
def published(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[str, dict[str, str]]]:
    """The server's URL and the fingerprints of the keys `vendor` and `other`. `/<key>` is signed with that key."""
    root = tmp_path_factory.mktemp("published")
    fingerprints = {}
    with tempfile.TemporaryDirectory() as home:  # short enough for the agent's socket

        def gpg(*arguments: str, stdin: bytes = b"") -> bytes:
            command = ["gpg", "--homedir", home, "--batch", "--passphrase", "", *arguments]
            return subprocess.run(command, input=stdin, capture_output=True, check=True).stdout

        for name, algorithm in (("other", "ed25519"), ("vendor", "rsa2048")):
            gpg("--quick-generate-key", name, algorithm, "sign")
            fingerprints[name] = gpg("--with-colons", "-k", name).decode().split("fpr:::::::::")[1][:40]
            suite = root / name / "dists/stable"
            (suite / "main/binary-amd64").mkdir(parents=True)
            (suite / "main/binary-amd64/Packages").write_bytes(INDEX)
            release = (
                "Suite: stable\nComponents: main\nArchitectures: amd64\nDate: Thu, 01 Jan 2026 00:00:00 UTC\n"
                f"SHA256:\n {hashlib.sha256(INDEX).hexdigest()} {len(INDEX)} main/binary-amd64/Packages\n"
            )
            (suite / "InRelease").write_bytes(gpg("--clearsign", "-u", name, stdin=release.encode()))
        (root / "both.asc").write_bytes(gpg("--armor", "--comment", "two keys", "--export"))
        (root / "both.gpg").write_bytes(gpg("--export"))
        (root / "vendor.asc").write_bytes(gpg("--armor", "--export", "vendor"))
        (root / "other.asc").write_bytes(gpg("--armor", "--export", "other"))
        (root / "page.html").write_text("<html>Log in to the proxy</html>", encoding="utf-8")
        subprocess.run(["gpgconf", "--homedir", home, "--kill", "gpg-agent"], check=True)
    server = ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(SimpleHTTPRequestHandler, directory=str(root)))
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    yield f"http://127.0.0.1:{server.server_address[1]}", fingerprints
    server.shutdown()
    server.server_close()


@pytest.fixture
def source(published: tuple[str, dict[str, str]]) -> dict[str, str]:
    url, fingerprints = published
    return {
        "uris": f"{url}/vendor",
        "suites": "stable",
        "key": f"{url}/both.asc",
        "fingerprint": fingerprints["vendor"],
    }


@pytest.fixture
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The built-in repository's file, on a host whose apt has no sources and that lacks the package."""
    for directory in ("etc/apt/sources.list.d", "etc/apt/apt.conf.d", "var/lib/apt/lists", "var/cache/apt"):
        (tmp_path / directory).mkdir(parents=True)
    (tmp_path / "status").touch()
    (tmp_path / "apt.conf").write_text(
        f'Dir "{tmp_path}"; Dir::State::status "{tmp_path}/status"; APT::Architecture "amd64";\n'
        'APT::Sandbox::User ""; Acquire::http::Proxy "DIRECT"; Acquire::Retries "0";\n',
        encoding="utf-8",
    )
    monkeypatch.setenv("APT_CONFIG", str(tmp_path / "apt.conf"))
    monkeypatch.setattr(packages, "SOURCES", tmp_path / "etc/apt")
    monkeypatch.setattr(packages, "read_missing", list)
    return tmp_path / "etc/apt/sources.list.d/holdfast-shop.sources"


def configure(source: dict[str, str], *, check: bool = False, **more: Any) -> bool:
    option = {"package": "shop", "source": source, "variable": "shop_repository", "refresh": False}
    return repository.configure(option | more, check=check)


def offered() -> str:
    packages.apt("update", "--error-on=any")
    return run(["apt-cache", "madison", "shop"]).out


@pytest.mark.parametrize("key", ["both.asc", "both.gpg"])
def test_apt_accepts_the_repository_and_a_second_run_changes_nothing(
    file: Path, source: dict[str, str], key: str
) -> None:
    source["key"] = source["key"].replace("both.asc", key)
    assert configure(source, check=True)
    assert not file.exists()
    assert configure(source)
    assert "3.1.0" in offered()
    assert not configure(source)
    assert not configure(source, check=True)
    assert configure({})
    assert not file.exists()


def test_selected_key_is_what_gpg_exports(file: Path, source: dict[str, str]) -> None:
    exported = repository._download(source["key"].replace("both", "vendor")).decode()
    assert signing_key.select(repository._download(source["key"]), source["fingerprint"]) == exported.strip()
    assert configure(source | {"key": exported})
    assert exported.splitlines()[2] in file.read_text(encoding="utf-8")


@pytest.mark.usefixtures("file")
def test_another_key_in_the_same_download_is_not_trusted(source: dict[str, str]) -> None:
    configure(source | {"uris": source["uris"].replace("vendor", "other")})
    with pytest.raises(Failed, match="is not signed"):
        offered()


@pytest.mark.parametrize(
    ("key", "message"),
    [("other.asc", "expected the fingerprint"), ("page.html", "not an OpenPGP public key"), ("absent", ".*404")],
)
def test_wrong_key_adds_nothing(file: Path, source: dict[str, str], key: str, message: str) -> None:
    with pytest.raises(Failed, match=rf"(?s)shop_repository\.key: {message}"):
        configure(source | {"key": source["key"].replace("both.asc", key)})
    assert not file.exists()


def test_the_site_s_own_entry_for_the_repository_wins(file: Path, source: dict[str, str], tmp_path: Path) -> None:
    configure(source)
    (tmp_path / "own.asc").write_bytes(repository._download(source["key"]))
    own = f"Types: deb\nURIs: {source['uris']}/\nSuites: stable\nComponents: main\nSigned-By: {tmp_path}/own.asc\n"
    file.with_name("holdfast.sources").write_text(own, encoding="utf-8")
    with pytest.raises(Failed, match="Conflicting values set for option Signed-By"):
        offered()
    assert configure(source)
    assert "3.1.0" in offered()
    assert not configure(source, refresh=True)
    assert not file.exists()


@pytest.mark.parametrize(("package", "added"), [("shop", False), ("shop=3.*", False), ("shop=4.*", True)])
def test_mirror_that_has_the_package_is_enough(file: Path, source: dict[str, str], package: str, added: bool) -> None:
    configure(source | {"uris": source["uris"].replace("vendor", "./vendor")})
    file.rename(file.with_name("mirror.sources"))
    assert configure(source, package=package) == file.exists() == added


def test_packages_from_one_repository_share_its_entry_and_renew_its_key(file: Path, source: dict[str, str]) -> None:
    configure(source)
    assert not configure(source, package="till=3.*")
    assert not configure(source | {"suites": "beta"}, package="till")
    assert not configure({}, package="till")
    file.write_text(repository.parse(source, "shop_repository").stanza + " expired\n", encoding="utf-8")
    assert configure(source, package="till", refresh=True)
    assert not configure(source, refresh=True)
    assert list(file.parent.iterdir()) == [file]
    assert "3.1.0" in offered()


def test_broken_mirror_does_not_send_the_host_to_the_vendor(file: Path, source: dict[str, str]) -> None:
    file.with_name("mirror.list").write_text(f"deb {source['uris']}-gone stable main\n", encoding="utf-8")
    with pytest.raises(Failed, match="cannot find out whether a configured repository has shop"):
        configure(source)
    assert not file.exists()


def test_installed_package_needs_the_vendor_only_for_an_upgrade(
    file: Path, source: dict[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(packages, "read_missing", lambda _names: [])
    unreachable = source | {"key": f"{source['uris']}/absent"}
    assert not configure(unreachable)
    assert configure(source, refresh=True)
    assert not configure(unreachable)
    assert configure(source | {"suites": "beta"})
    assert "Suites: beta\n" in file.read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("deb [signed-by=/k.gpg] https://a.example/ stable main # see https://b.example", {"a.example"}),
        ("# deb https://a.example stable main", set()),
        ("deb http://user:word@a.example/deb stable main", {"a.example/deb"}),
        (
            "URIs: https://a.example\nEnabled: no\n\nURIs: http://b.example\n https://c.example",
            {"b.example", "c.example"},
        ),
    ],
)
def test_locations(text: str, expected: set[str]) -> None:
    assert repository.locations(text) == expected


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"uri": "x"}, "uri: unknown key"),
        ({"suites": []}, "suites: missing"),
        ({"fingerprint": None}, "fingerprint: missing"),
        ({"fingerprint": "10458545"}, "fingerprint: expected the 40"),
        ({"uris": ["https://user:plum@apt.example.org"]}, "uris: expected HTTP"),
        ({"key": "https://user:plum@apt.example.org/key"}, "key: expected an armored"),
    ],
)
def test_invalid_declaration_names_the_key(change: dict[str, Any], message: str) -> None:
    with pytest.raises(Failed, match=rf"^shop_repository\.{message}") as caught:
        repository.parse(VALID | change, "shop_repository")
    assert "plum" not in str(caught.value)
