#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: certificate_age
short_description: Report when a host's certificates were issued
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads the start of the validity of each service's certificates. CA certificates and unreadable files are left out.
attributes:
  check_mode:
    description: The module is read-only.
    support: full
  diff_mode:
    description: The module returns no diff.
    support: none
options:
  directory:
    description: The directory that contains one certificate directory per service.
    type: path
    default: /etc/holdfast/pki
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Read the age of the certificates
  holdfast.platform.certificate_age:
  register: report_certificates
"""

RETURN = r"""
issued:
  description: For each service, the Unix time from which its oldest certificate is valid.
  type: dict
  returned: success
"""

import ssl
from contextlib import suppress
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._certificate.expiry import certificates
from ..module_utils._host.run import Failed, run


def main() -> None:
    module = AnsibleModule(
        argument_spec={"directory": {"type": "path", "default": "/etc/holdfast/pki"}}, supports_check_mode=True
    )
    issued: dict[str, int] = {}
    for path in certificates(Path(module.params["directory"])):
        with suppress(Failed):
            output = run(["openssl", "x509", "-noout", "-startdate", "-in", str(path)]).out
            start = ssl.cert_time_to_seconds(output.strip().partition("=")[2])
            issued[path.parent.name] = min(start, issued.get(path.parent.name, start))
    module.exit_json(changed=False, issued=issued)


if __name__ == "__main__":
    main()
