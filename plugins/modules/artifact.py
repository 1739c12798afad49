#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: artifact
short_description: Install binaries that the distribution does not package
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Activates the versions that the lock file pins, for all artifacts of a host in one call. Each version has its own
    directory under C(/opt/holdfast/artifacts), and a symlink selects the active one.
  - Checksums, contents and architecture are verified before any active version changes. A version that is already on
    the host is not downloaded again, so a rollback to an older lock file only changes symlinks.
  - Does not start or restart any service.
  - Also reports which container images are missing on the host, for M(holdfast.platform.images).
attributes:
  check_mode:
    support: full
    description: Reports what would be installed and linked. Nothing is transferred.
  diff_mode:
    support: full
    description: Shows the change of the active version.
options:
  names:
    description: Artifacts to install. Each must be in the lock file and provide binaries for hosts.
    type: list
    elements: str
    required: true
  url:
    description:
      - C(http) or C(https) URL of a web server that serves the mirror directory. Hosts download from this URL and
        verify the archives against the checksums in the controller's mirror.
      - If omitted, the controller uploads the missing artifacts.
    type: str
  images:
    description: Images from the lock file to check. RV(missing_images) lists those that containerd does not have.
    type: list
    elements: str
    default: []
  hold:
    description:
      - Maps artifacts to files. While the file exists, the artifact stays at its active version, which RV(held)
        reports. Use this for the kubelet of a node that has joined its cluster, for example.
      - An artifact that was never installed is installed regardless.
    type: dict
    default: {}
  unpack:
    version_added: 1.0.0
    description:
      - Whether each artifact is one archive to unpack. The symlink C(current) in its directory then leads to the
        contents. A C(.tar.zst) needs the package C(zstd).
    type: bool
    default: false
  keep:
    description: Number of versions to keep on the host, including the active and the previous version.
    type: int
    default: 2
  state:
    description:
      - V(present) activates the versions. V(fetched) only downloads them to the directories in RV(places), for a later
        call to activate.
    type: str
    choices: [present, fetched]
    default: present
  directory:
    description: Mirror directory on the controller. See M(holdfast.platform.mirror).
    type: path
  lock:
    description: Lock file to use instead of the collection's.
    type: path
  payload:
    description: Internal. Data that the action plugin passes to the module.
    type: dict
seealso:
  - module: holdfast.platform.mirror
"""

EXAMPLES = r"""
- name: Install the binaries
  holdfast.platform.artifact:
    names: [containerd, cni-plugins, kubernetes]
    images: [pause, kube-proxy]
    hold: {kubernetes: /etc/kubernetes/kubelet.conf}
  register: installed

- name: Install etcd from the site's web server
  holdfast.platform.artifact:
    names: [etcd]
    url: http://mirror.example.org/holdfast
"""

RETURN = r"""
binaries:
  description: Active binaries that changed, or would change in check mode.
  type: list
  elements: str
  returned: success
  sample: [kubeadm, kubectl, kubelet]
missing:
  description: Artifacts that were downloaded, or would be in check mode.
  type: list
  elements: str
  returned: success
places:
  description: The version directory that contains each artifact's binaries. Held artifacts are omitted.
  type: dict
  returned: success
  sample: {etcd: /opt/holdfast/artifacts/etcd/3.6.8-67e8f4a570be}
held:
  description: Artifacts that O(hold) keeps at a version other than the lock file's, with that version.
  type: dict
  returned: success
  sample: {kubernetes: 1.35.4}
holding:
  version_added: 1.0.0
  description: Artifacts whose file in O(hold) exists, at whichever version.
  type: list
  elements: str
  returned: success
missing_images:
  description:
    - References of the images that are missing from containerd or whose contents differ. All images if containerd is
      not running.
  type: list
  elements: str
  returned: success
"""

import platform
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._artifact import images as artifact_images
from ..module_utils._artifact import versions
from ..module_utils._host.run import Failed


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "names": {"type": "list", "elements": "str", "required": True},
            "url": {"type": "str"},
            "images": {"type": "list", "elements": "str", "default": []},
            "hold": {"type": "dict", "default": {}},
            "unpack": {"type": "bool", "default": False},
            "keep": {"type": "int", "default": 2},
            "state": {"type": "str", "choices": ["present", "fetched"], "default": "present"},
            "directory": {"type": "path"},
            "lock": {"type": "path"},
            "payload": {"type": "dict"},
        },
        supports_check_mode=True,
    )
    payload = module.params["payload"]
    if payload is None:
        module.fail_json(msg="this module must be called through its action plugin")
    try:
        host = versions.Host(platform.machine(), payload["files"])
        specs = [versions.ArtifactSpec.from_payload(one, unpack=module.params["unpack"]) for one in payload["wanted"]]
        held = host.held(specs, module.params["hold"])
        steps = host.plan([spec for spec in specs if spec.name not in held])
        images = artifact_images.from_payload(payload["images"], host.architecture)
        missing_images = artifact_images.find_missing(images, artifact_images.list_installed()) if images else []
        # Archives that have no download URL and have not been uploaded yet.
        to_upload = [step.offer.sha256 for step in steps if step.fetch and not step.offer.url]
        to_upload = [digest for digest in to_upload if digest not in payload["files"]]
        download_only = module.params["state"] == "fetched"
        if not module.check_mode and not to_upload:
            host.fetch(steps) if download_only else host.apply(steps, module.params["keep"])
    except (Failed, OSError) as error:
        module.fail_json(msg=str(error))
    changed = [] if download_only else [step for step in steps if step.changed]
    module.exit_json(
        changed=bool(changed) or any(step.fetch for step in steps),
        ask=to_upload,
        places={step.wanted.name: str(step.target) for step in steps},
        binaries=[] if to_upload and not module.check_mode else versions.changed_binaries(changed),
        missing=[step.wanted.name for step in steps if step.fetch],
        held=held,
        holding=[name for name, path in module.params["hold"].items() if Path(path).exists()],
        missing_images=[image.reference for image in missing_images],
        diff=[
            {
                "before_header": str(step.target.parent / "current"),
                "after_header": str(step.target.parent / "current"),
                "before": f"{step.before}\n" if step.before else "",
                "after": f"{step.target.name}\n",
            }
            for step in changed
        ],
    )


if __name__ == "__main__":
    main()
