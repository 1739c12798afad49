# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Sphinx extension that resolves links to pages outside docs/, without network access."""

from __future__ import annotations

import re

from docutils import nodes
from sphinx.addnodes import pending_xref
from sphinx.application import Sphinx
from sphinx.environment import BuildEnvironment

#: The labels of Ansible's own manual that antsibull-docs refers to.
ANSIBLE = {
    "action_plugins": "plugins/action.html",
    "ansible_configuration_settings": "reference_appendices/config.html",
    "callback_plugins": "plugins/callback.html",
    "common_return_values": "reference_appendices/common_return_values.html",
}
#: Markdown files outside docs/, as patterns, and the pages that stand for them in the site.
COUNTERPARTS = {
    r"roles/(\w+)/README\.md": r"/reference/collection/\1_role.rst",
    r"CHANGELOG\.md": "/reference/changelog.md",
    r"README\.md#supported-services": "/reference/support.md",
    r"SECURITY\.md": "/reference/security-policy.md",
}


def to_ansible(_app: Sphinx, _env: BuildEnvironment, link: pending_xref, text: nodes.Element) -> nodes.reference | None:
    page = ANSIBLE.get(link["reftarget"])
    return nodes.reference("", "", text, refuri=f"https://docs.ansible.com/ansible/latest/{page}") if page else None


def to_site(_app: Sphinx, _name: str, source: list[str]) -> None:
    """Point links to the repository's other Markdown files at their counterparts in the site."""
    for old, new in COUNTERPARTS.items():
        source[0] = re.sub(rf"\]\((?:\.\./)+{old}\)", f"]({new})", source[0])


def setup(app: Sphinx) -> dict[str, bool]:
    app.connect("missing-reference", to_ansible)
    app.connect("source-read", to_site)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
