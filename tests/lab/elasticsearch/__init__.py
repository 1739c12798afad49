# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Elasticsearch for the lab: the vendor's reduced test server, packaged like the full distribution.

Hosts install `elasticsearch` from a signed repository, with the paths, user and unit of the vendor's package. All lab
workarounds are in this package: `limits.c` reports a higher open file limit than this machine allows, and
`Analysis.java` adds the three text analysis components that the security index needs and the reduced server lacks.
`Root.java` answers `/`, for Jaeger and the exporter.
"""

from __future__ import annotations

import hashlib
import shutil
import tempfile
import zipfile
from pathlib import Path

from tests.lab import machine
from tests.lab.site import MIRROR

VERSION = "8.19.21"
ARTIFACT = f"org.elasticsearch.distribution.integ-test-zip:elasticsearch:{VERSION}:zip"
HERE = Path(__file__).parent
REPOSITORY = "elasticsearch"
"""The directory under the mirror, which the package cache serves."""
ARCHITECTURES = ("amd64", "arm64")
BUILD_TOOLS = {
    "mvn": "maven",
    "javac": "default-jdk-headless",
    "gcc": "gcc",
    "gpg": "gnupg",
    "dpkg-scanpackages": "dpkg-dev",
}


def ensure() -> Path:
    """Return the repository directory, building it if it does not match these sources. Raises LabError."""
    digest = hashlib.sha256(b"".join(file.read_bytes() for file in sorted(HERE.iterdir()) if file.is_file()))
    target, checksum = MIRROR / REPOSITORY, digest.hexdigest()
    with machine.locked(machine.STATE / "elasticsearch", "the package of Elasticsearch"):
        if (target / "mark").is_file() and (target / "mark").read_text() == checksum:
            return target
        machine.require(BUILD_TOOLS)
        machine.log_progress(f"packaging Elasticsearch {VERSION} for the lab (a minute, once per machine)")
        MIRROR.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=MIRROR, prefix=".elasticsearch-") as directory:
            work = Path(directory)
            work.chmod(0o755)
            repository = work / "repository"
            repository.mkdir()
            _package(work, repository)
            publish(work, repository)
            (repository / "mark").write_text(checksum)
            shutil.rmtree(target, ignore_errors=True)
            repository.rename(target)
    return target


def _package(work: Path, repository: Path) -> None:
    """Build the package from the published archive and the files in this directory."""
    machine.run(["mvn", "-q", "-B", "dependency:copy", f"-Dartifact={ARTIFACT}", f"-DoutputDirectory={work}"])
    (archive,) = work.glob("*.zip")
    with zipfile.ZipFile(archive) as opened:
        opened.extractall(work)
    root = work / "root"
    home, etc, units = (
        root / subdirectory for subdirectory in ("usr/share/elasticsearch", "etc", "usr/lib/systemd/system")
    )
    home.parent.mkdir(parents=True)
    (work / f"elasticsearch-{VERSION}").rename(home)
    shutil.copy(HERE / "systemd-entrypoint", home / "bin")
    for script in (home / "bin").iterdir():
        script.chmod(0o755)
    # As in the vendor's package, so that the tools find their configuration when run manually.
    environment = home / "bin/elasticsearch-env"
    before, rest = environment.read_text().split("set -e -o pipefail\n", 1)
    environment.write_text(f"{before}set -e -o pipefail\n\nsource /etc/default/elasticsearch\n{rest}")
    etc.mkdir()
    (home / "config").rename(etc / "elasticsearch")
    for directory in ("var/lib/elasticsearch", "var/log/elasticsearch", "etc/default", "DEBIAN"):
        (root / directory).mkdir(parents=True, exist_ok=True)
    units.mkdir(parents=True)
    shutil.copy(HERE / "elasticsearch.service", units)
    shutil.copy(HERE / "environment", etc / "default/elasticsearch")
    (root / "DEBIAN/control").write_text((HERE / "control").read_text().replace("VERSION", VERSION))
    (root / "DEBIAN/conffiles").write_text(
        "".join(f"/{file.relative_to(root)}\n" for file in sorted(etc.rglob("*")) if file.is_file())
    )
    shutil.copy(HERE / "postinst", root / "DEBIAN")
    (root / "DEBIAN/postinst").chmod(0o755)
    machine.run(["gcc", "-shared", "-fPIC", "-O2", "-o", str(home / "lib/limits.so"), str(HERE / "limits.c"), "-ldl"])
    _plugin(work, home)
    machine.run(["dpkg-deb", "--root-owner-group", "-Zgzip", "-z1", "--build", str(root), str(repository)])


def _plugin(work: Path, home: Path) -> None:
    plugin, classes = home / "plugins/lab-analysis", work / "classes"
    plugin.mkdir(parents=True)
    options = ["--release", "17", "-proc:none", "-cp", f"{home}/lib/*", "-d", str(classes)]
    machine.run(["javac", *options, *map(str, sorted(HERE.glob("*.java")))])
    with zipfile.ZipFile(plugin / "lab-analysis.jar", "w") as jar:
        for file in sorted(classes.rglob("*.class")):
            jar.write(file, str(file.relative_to(classes)))
    text = (HERE / "plugin-descriptor.properties").read_text()
    (plugin / "plugin-descriptor.properties").write_text(text.replace("VERSION", VERSION))


def publish(work: Path, repository: Path) -> None:
    """Create an apt repository: package indexes, signed with a throwaway key."""
    keys = work / "keys"
    keys.mkdir(mode=0o700)
    gpg = ["gpg", "--homedir", str(keys), "--batch", "--quiet", "--yes", "--passphrase", ""]
    machine.run([*gpg, "--quick-generate-key", "Holdfast lab", "ed25519", "sign", "never"])
    listed = machine.run(["dpkg-scanpackages", "--multiversion", str(repository)])
    packages = listed.replace(f"Filename: {repository}/", "Filename: ").encode()
    suite, sums = repository / "dists/stable", []
    for architecture in ARCHITECTURES:
        name = f"main/binary-{architecture}/Packages"
        (suite / name).parent.mkdir(parents=True)
        (suite / name).write_bytes(packages)
        sums.append(f" {hashlib.sha256(packages).hexdigest()} {len(packages)} {name}\n")
    fields = {"Suite": "stable", "Components": "main", "Architectures": " ".join(ARCHITECTURES), "Date": _now()}
    text = "".join(f"{name}: {value}\n" for name, value in fields.items())
    (suite / "Release").write_text(f"{text}SHA256:\n{''.join(sums)}")
    machine.run([*gpg, "--clearsign", "--output", str(suite / "InRelease"), str(suite / "Release")])
    machine.run([*gpg, "--armor", "--export", "--output", str(repository / "key.asc")])
    machine.run(["gpgconf", "--homedir", str(keys), "--kill", "all"])


def _now() -> str:
    """Return the current time in apt's date format."""
    return machine.run(["date", "--utc", "--rfc-email"]).strip().replace("+0000", "UTC")
