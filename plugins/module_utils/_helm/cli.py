# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run Helm. Values and passwords go to its standard input."""

from __future__ import annotations

import base64
import hashlib
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

from .._host.run import Failed, run
from .._kubernetes.client import to_yaml
from .model import CHART_LABEL, Release, Revision, describe

#: Helm applies its timeout to each hook and wait separately, so the process gets several times as long.
_TIMEOUTS = 5


class Helm:
    """Helm with a private, temporary home directory, so that no settings or logins are inherited or left behind."""

    def __init__(self, kubeconfig: str, home: Path, ca: str) -> None:
        """Store the settings. ca: a file with CAs that are trusted in addition to the system's."""
        self._home = home
        self._env = {
            "KUBECONFIG": kubeconfig,
            "HELM_DRIVER": "secret",
            **{f"HELM_{kind}_HOME": str(home / kind.lower()) for kind in ("CACHE", "CONFIG", "DATA")},
            **({"SSL_CERT_FILE": ca} if ca else {}),
        }

    def _run(self, *arguments: str, stdin: str = "", timeout: float = 120, proxies: bool = False) -> str:
        # Helm dies with this process, because the lock does too.
        argv = ["setpriv", "--pdeathsig", "KILL", "helm", *arguments]
        result = run(argv, env=self._env, stdin=stdin, timeout=timeout, check=False, proxies=proxies)
        if result.status:
            error = result.err.partition("Error: ")[2] or result.err
            raise Failed(" ".join(error.partition("Use --debug")[0].split())[:2000])
        return result.out

    def fetch(self, release: Release) -> Path:
        """Return the path of a release's chart, after writing or downloading it. Raises Failed."""
        directory = Path(tempfile.mkdtemp(dir=self._home))
        for name, content in ({"chart.tgz": release.archive} if release.archive else release.files).items():
            (directory / name).parent.mkdir(parents=True, exist_ok=True)
            (directory / name).write_bytes(base64.b64decode(content))
        if not release.sources:
            return directory / "chart.tgz" if release.archive else directory
        errors = []
        for source in release.sources:
            try:
                return self._pull(source, directory)
            except Failed as error:
                errors.append(f"{source['chart']} {source.get('version') or source['digest']}: {error}")
        raise Failed(f"cannot download the chart: {'; '.join(errors)}")

    def _pull(self, source: Mapping[str, str], directory: Path) -> Path:
        chart, digest, repository = source["chart"], source.get("digest"), source.get("repository")
        password = source.get("password", "")
        login = [f"--username={source['username']}", "--password-stdin"] if password else []
        if repository:
            self._run("repo", "add", "--force-update", "source", repository, *login, stdin=password, proxies=True)
            chart = f"source/{chart}"
        else:
            if login:
                self._run("registry", "login", chart.split("/")[2], *login, stdin=password, proxies=True)
            chart += f"@{digest}" if digest else ""
        version = [f"--version={source['version']}"] if source.get("version") else []
        self._run("pull", chart, *version, f"--destination={directory}", proxies=True)
        (archive,) = directory.iterdir()
        actual = f"sha256:{hashlib.sha256(archive.read_bytes()).hexdigest()}"
        if repository and digest and actual != digest:
            raise Failed(f"its digest is {actual}, not {digest}")
        return archive

    def chart_name(self, chart: Path) -> str:
        """Return the name in a chart's Chart.yaml."""
        lines = self._run("show", "chart", str(chart)).splitlines()
        return next(line.removeprefix("name: ") for line in lines if line.startswith("name: "))

    def template(self, release: Release, chart: Path, options: Sequence[str]) -> str:
        """Return the rendered templates, without hooks."""
        arguments = [release.name, str(chart), f"--namespace={release.namespace}", "--values=-", "--no-hooks"]
        return self._run("template", *arguments, *options, stdin=to_yaml(release.values))

    def upgrade(self, release: Release, chart: Path) -> None:
        """Install or upgrade a release, and wait until it is ready."""
        self._run(
            *["upgrade", "--install", release.name, str(chart), f"--namespace={release.namespace}"],
            *["--values=-", "--reset-values", "--skip-crds", f"--description={describe(release)}"],
            f"--labels={CHART_LABEL}={release.identity}",
            *_options(release, wait=release.wait),
            stdin=to_yaml(release.values),
            timeout=_TIMEOUTS * release.timeout,
        )

    def rollback(self, release: Release, revision: Revision, *, wait: bool) -> None:
        """Return to an earlier revision."""
        arguments = [release.name, str(revision.number), f"--namespace={release.namespace}"]
        self._run("rollback", *arguments, *_options(release, wait=wait), timeout=_TIMEOUTS * release.timeout)

    def uninstall(self, revision: Revision) -> None:
        """Delete a release and its objects."""
        self._run("uninstall", revision.name, f"--namespace={revision.namespace}", timeout=900)


def _options(release: Release, *, wait: bool) -> list[str]:
    return [
        f"--timeout={release.timeout}s",
        "--server-side=true",
        *(["--wait=watcher", "--wait-for-jobs"] if wait else []),
        *(["--force-conflicts"] if release.force_conflicts else []),
    ]
