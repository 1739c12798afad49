# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """The option of modules that use an off-site bucket."""

    DOCUMENTATION = r"""
options:
  bucket:
    description: The bucket, as P(holdfast.platform.offsite#lookup) returns it.
    type: dict
    suboptions:
      endpoint: {description: The URL of the endpoint., type: str, required: true}
      bucket: {description: The name of the bucket., type: str, required: true}
      region: {description: The region that requests are signed for., type: str, required: true}
      prefix: {description: The key prefix of the site., type: str, required: true}
      addressing: {description: The addressing style., type: str, required: true}
      ca: {description: The endpoint's CA in PEM format. Empty for the system's CAs., type: str, required: true}
      access_key: {description: The access key ID., type: str, required: true}
      secret_key: {description: The secret access key., type: str, required: true}
"""
