#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: pin
short_description: Record upstream's checksums and image digests in a site's lock file
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads upstream's checksum files and the registries' manifests, and adds the missing pins under the key C(pins).
  - Never changes or removes a line. If upstream is unreachable or contradicts a pin, the task fails without writing.
  - Runs once per play on the controller, and does not connect to any host.
attributes:
  check_mode:
    description: Queries upstream and compares the existing pins, without writing.
    support: full
  diff_mode:
    description: Shows the added lines.
    support: full
options:
  names:
    description: Names of artifacts in the lock file. An empty list selects all that upstream publishes.
    type: list
    elements: str
    default: []
  architecture:
    description: Pin the downloads of only this architecture. Defaults to both.
    type: str
    choices: [amd64, arm64]
  lock:
    description:
      - The site's lock file, which is created if it is missing.
      - Defaults to C(files/mirror/artifacts.lock.yml) in the site's directory.
    type: path
seealso:
  - module: holdfast.platform.mirror
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Pin the Consul release
  holdfast.platform.pin:
    names: [consul]
"""

RETURN = r"""
lock:
  description: The path of the lock file.
  type: str
  returned: success
added:
  description: The new pins of each artifact, by download URL or image reference.
  type: dict
  returned: success
lines:
  description: RV(added) formatted for display, with the next step.
  type: list
  elements: str
  returned: success
"""
