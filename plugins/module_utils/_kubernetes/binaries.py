# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run static pod binaries from their images, to validate new flags before anything is stopped."""

from __future__ import annotations

import re
import tempfile
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from .._artifact import images
from .._host.run import Failed, run
from . import static

#: A flag in a manifest written by kubeadm.
_FLAG = re.compile(r"(?m)^    - (--[\w-]+)(?:=(.*))?$")

#: For each binary, a flag override that makes it exit after validating all flags, and the error it then prints. The
#: scheduler is not tested: it may get its kubeconfig from a configuration file, and would start scheduling.
_NOWHERE = "/nowhere"
_VALIDATION_RUNS = {
    "kube-apiserver": ("--etcd-servers", "", "--etcd-servers must be specified"),
    "kube-controller-manager": ("--kubeconfig", _NOWHERE, f"stat {_NOWHERE}: no such file or directory"),
}


@dataclass(frozen=True)
class Binary:
    """A static pod's binary: its image reference and flags."""

    image: str
    flags: Mapping[str, str]

    @classmethod
    def from_manifest(cls, manifest: str) -> Binary:
        """Parse a manifest written by kubeadm. Raises Failed."""
        image = static.image(manifest)
        if not image:
            raise Failed("a static pod manifest has no image; deploy the site")
        return cls(image, {name: value.strip('"') for name, value in _FLAG.findall(manifest)})

    def has_image(self) -> bool:
        """Return whether containerd has the image. An image from another registry is pulled when the pod starts."""
        return bool(run([*images.CTR, "images", "ls", "--quiet", f"name=={self.image}"]).out.strip())

    def mount(self, place: Path, name: str) -> Path:
        """Mount the image on a directory and return the path of the binary. Raises Failed."""
        run([*images.CTR, "images", "mount", self.image, str(place)])
        binary_path = next((path for path in place.glob("usr/**/" + name) if path.is_file()), None)
        if binary_path is None:
            raise Failed(f"{self.image} does not contain the binary {name}")
        return binary_path


def unmount(place: Path) -> None:
    """Unmount an image from a directory."""
    run([*images.CTR, "images", "unmount", "--rm", str(place)], check=False)


def arguments(flags: Mapping[str, str]) -> list[str]:
    """Format flags as command-line arguments."""
    return [f"{flag}={value}" if value else flag for flag, value in flags.items()]


def flag_errors(manifests: Mapping[str, str]) -> list[str]:
    """Return the flag errors in new manifests, passed by pod name. No server is started."""
    errors = []
    for pod, (flag, value, expected) in _VALIDATION_RUNS.items():
        binary = Binary.from_manifest(manifests[pod]) if pod in manifests else None
        if binary and binary.has_image():
            flags = {name: flag_value for name, flag_value in binary.flags.items() if name != flag}
            if value:
                flags[flag] = value
            reason = parse_flag_error(_run_validation(pod, binary, flags), expected)
            errors += [f"{pod} rejects its flags: {reason}"] if reason else []
    return errors


def _run_validation(name: str, binary: Binary, flags: Mapping[str, str]) -> str:
    """Run a binary with flags that make it exit, and return its standard error; empty if it cannot be run."""
    with tempfile.TemporaryDirectory(prefix="holdfast-image-") as directory:
        try:
            return run([str(binary.mount(Path(directory), name)), *arguments(flags)], timeout=120, check=False).err
        except Failed:
            return ""
        finally:
            unmount(Path(directory))


def parse_flag_error(output: str, expected: str) -> str:
    """Extract a flag error from the end of a binary's output; empty if there is only the expected error.

    Unrecognized output is inconclusive and ignored; any real problem appears when the pod starts.
    """
    _, logged, error = output.rpartition(" err=")
    text = error if logged else output.strip().rpartition("\n")[2]
    if expected not in text and not text.startswith("Error: "):
        return ""
    return text.removeprefix("Error: ").replace(expected, "").strip('"<>[], \t\n')
