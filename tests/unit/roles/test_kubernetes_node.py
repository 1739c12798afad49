# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a containerd restart updates the CNI configuration that containerd generated for the pod network."""

from __future__ import annotations

import json
import shlex
import subprocess
import tomllib
from pathlib import Path

import jinja2
import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import mirror

ROLE = Path(__file__).parents[3] / "roles/kubernetes_node"
CONFLIST = "/etc/cni/net.d/10-containerd-net.conflist"


def rendered(template: str, mtu: int) -> str:
    text = (ROLE / "templates/etc" / template).read_text(encoding="utf-8")
    return jinja2.Template(text, trim_blocks=True).render(kubernetes_node_pod_mtu=mtu, ansible_managed="")


@pytest.fixture
def conflist(tmp_path: Path) -> Path:
    """The CNI configuration that containerd writes on a node that has joined."""
    path = tmp_path / "10-containerd-net.conflist"
    path.write_text(rendered("containerd/pods.conflist.j2", 1450).replace("{{.PodCIDR}}", "10.244.1.0/24"))
    return path


def restart(conflist: Path, mtu: int) -> None:
    unit = rendered("systemd/system/containerd.service.d/10-pods.conf.j2", mtu)
    (command,) = [line for line in unit.splitlines() if CONFLIST in line]
    argv = shlex.split(command.partition("=")[2].removeprefix("-"))
    subprocess.run([str(conflist) if word == CONFLIST else word for word in argv], check=True)


def test_restart_applies_a_changed_mtu_on_a_joined_node(conflist: Path) -> None:
    before = json.loads(conflist.read_text())
    restart(conflist, 8950)
    after = json.loads(conflist.read_text())
    assert (before["plugins"][0].pop("mtu"), after["plugins"][0].pop("mtu")) == (1450, 8950)
    assert before == after


def test_restart_removes_the_generated_conflist_for_a_custom_cni_plugin(conflist: Path) -> None:
    restart(conflist, 0)
    assert not conflist.exists()


def test_containerd_loads_additional_runtimes_from_conf_d(tmp_path: Path) -> None:
    """Uses the real containerd binary, which is available on a machine that has built the mirror."""
    binaries = sorted(mirror.resolve_directory().glob("containerd-*-programs-*/containerd"))
    if not binaries:
        pytest.skip("the mirror of this machine has no containerd: make mirror NAMES=containerd")
    environment = jinja2.Environment(trim_blocks=True, autoescape=False)  # noqa: S701 - TOML, no HTML
    environment.filters["bool"] = bool
    environment.globals["lookup"] = lambda *_: "pause"
    template = environment.from_string((ROLE / "templates/etc/containerd/config.toml.j2").read_text(encoding="utf-8"))
    text = template.render(kubernetes_node_pod_mtu=0, kubernetes_node_restrict_oom_score_adj=False)
    (tmp_path / "config.toml").write_text(text.replace("/etc/containerd/conf.d", str(tmp_path / "conf.d")))
    (tmp_path / "conf.d").mkdir()
    runtimes = "plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes"
    kata = f"version = 3\n[{runtimes}.kata]\n  runtime_type = 'io.containerd.kata.v2'\n"
    (tmp_path / "conf.d/kata.toml").write_text(kata, encoding="utf-8")
    argv = [binaries[-1], "--config", tmp_path / "config.toml", "config", "dump"]
    config = tomllib.loads(subprocess.run(argv, capture_output=True, text=True, check=True).stdout)
    runtimes_found = config["plugins"]["io.containerd.cri.v1.runtime"]["containerd"]["runtimes"]
    assert runtimes_found["kata"]["runtime_type"] == "io.containerd.kata.v2"
    assert runtimes_found["runc"]["options"]["SystemdCgroup"] is True


@pytest.mark.parametrize(
    ("site", "mtu"), [({}, "1450"), ({"site_cni": "flannel"}, "1450"), ({"site_cni": "none"}, "0")]
)
def test_site_cni_determines_the_default_pod_mtu(site: dict[str, str], mtu: str) -> None:
    defaults = yaml.safe_load((ROLE / "defaults/main.yml").read_text(encoding="utf-8"))
    assert jinja2.Template(defaults["kubernetes_node_pod_mtu"]).render(site) == mtu
