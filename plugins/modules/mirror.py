#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: mirror
short_description: Fill a directory with the artifacts that hosts install
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Downloads artifacts from upstream releases, or builds them from the Go module proxy and assembles container images
    from the binaries. Artifacts that are already in the directory are left unchanged.
  - Runs once per play on the controller, and does not connect to any host.
  - Safe to run concurrently, and after a run that was killed.
attributes:
  check_mode:
    description: Lists the artifacts without downloading or building, and reports whether any are missing.
    support: full
  diff_mode:
    description: There is no diff.
    support: none
options:
  state:
    description:
      - V(filled) downloads or builds the missing artifacts.
      - V(listed) only lists the source of each artifact.
    type: str
    choices: [filled, listed]
    default: filled
  source:
    description:
      - V(release) downloads binaries from upstream releases. Hosts then pull images from their registries.
      - V(build) is for labs, and builds binaries and images. Requires Go, and some images require a Debian controller.
    type: str
    choices: [release, build]
    default: release
  names:
    description:
      - Names of artifacts in the lock file. The task fails if O(source) cannot provide one of them.
      - An empty list selects all, and skips with a warning those that O(source) cannot provide.
    type: list
    elements: str
    default: []
  architecture:
    description: Architecture of the target hosts. Defaults to the controller's architecture.
    type: str
    choices: [amd64, arm64]
  directory:
    description:
      - Mirror directory. Defaults to the environment variable C(HOLDFAST_MIRROR), or else to
        C(/var/cache/holdfast/mirror) for root and C(~/.cache/holdfast/mirror) for other users.
    type: path
  lock:
    description: Lock file to use instead of the collection's.
    type: path
seealso:
  - module: holdfast.platform.artifact
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Download the Kubernetes artifacts
  holdfast.platform.mirror:
    names: [kubernetes, etcd, containerd]
"""

RETURN = r"""
directory:
  description: The mirror directory.
  type: str
  returned: always
made:
  description: Artifacts that were missing.
  type: list
  elements: str
  returned: always
downloads:
  description: The site's downloads, each with C(artifact), C(version), C(url) and C(sum).
  type: list
  elements: dict
  returned: always
table:
  description: RV(downloads) formatted as a table.
  type: list
  elements: str
  returned: always
"""
