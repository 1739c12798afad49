#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: images
short_description: Import container images into containerd without a registry
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Imports images from the lock file that are missing from containerd's Kubernetes namespace.
  - An image is present if its reference exists and has the ID that the mirror records. An image that was rebuilt under
    the same tag therefore replaces the old one.
  - The checksums of all archives are verified before the first import.
attributes:
  check_mode:
    support: full
    description: Reports the missing images, or all images if containerd is not running. Nothing is transferred.
  diff_mode:
    support: none
    description: Images are not shown.
options:
  names:
    description: Names of images in the lock file.
    type: list
    elements: str
    required: true
  pull:
    description:
      - Whether containerd pulls images that have no archive in the mirror, from the registry in their reference or as
        configured in C(/etc/containerd/certs.d). Otherwise a missing archive is an error.
    type: bool
    default: false
  url:
    description:
      - C(http) or C(https) URL of a web server that serves the mirror directory. Hosts download the archives from it.
      - If omitted, the controller uploads the missing archives.
    type: str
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
  - module: holdfast.platform.artifact
  - module: holdfast.platform.mirror
"""

EXAMPLES = r"""
- name: Import the images
  holdfast.platform.images:
    names: [pause, kube-proxy]
"""

RETURN = r"""
missing:
  description: References of the images that were imported or pulled, or would be in check mode.
  type: list
  elements: str
  returned: success
  sample: ["registry.k8s.io/pause:3.10.2"]
"""

import platform

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._artifact import elf, images
from ..module_utils._host.run import Failed


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "names": {"type": "list", "elements": "str", "required": True},
            "pull": {"type": "bool", "default": False},
            "url": {"type": "str"},
            "directory": {"type": "path"},
            "lock": {"type": "path"},
            "payload": {"type": "dict"},
        },
        supports_check_mode=True,
    )
    payload, to_upload = module.params["payload"], []
    if payload is None:
        module.fail_json(msg="this module must be called through its action plugin")
    try:
        architecture = elf.host_architecture(platform.machine())
        missing = images.find_missing(images.from_payload(payload["wanted"], architecture), images.list_installed())
        setting = "kubernetes_node_pull: true (in your own role, pull: true)"
        images.require_available(missing, architecture, pull=module.params["pull"], setting=setting)
        to_upload = [image.sha256 for image in missing if image.sha256 and not image.url]
        to_upload = [digest for digest in to_upload if digest not in payload["files"]]
        if missing and not module.check_mode and not to_upload:
            images.install(missing, payload["files"])
    except (Failed, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=bool(missing), ask=to_upload, missing=[image.reference for image in missing])


if __name__ == "__main__":
    main()
