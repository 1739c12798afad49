# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert between S3's XML documents and the nested mappings that the AWS CLI uses for them. No I/O."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any
from xml.etree import ElementTree as ET

NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/"


def dump(root: str, content: Mapping[str, Any]) -> bytes:
    """Return an XML document. A list becomes a repeated element."""
    element = ET.Element(root, xmlns=NAMESPACE)
    _fill(element, content)
    return bytes(ET.tostring(element))


def _fill(element: ET.Element, content: Any) -> None:
    if not isinstance(content, Mapping):
        element.text = str(content).lower() if isinstance(content, bool) else str(content)
        return
    for name, value in content.items():
        for item in listed(value):
            _fill(ET.SubElement(element, name), item)


def load(document: bytes) -> dict[str, Any]:
    """Return the content of the root element. Values are strings, and a repeated element becomes a list.

    Raises ValueError.
    """
    try:
        return dict(_content(ET.fromstring(document)) or {})  # noqa: S314 - from the site's own, verified servers
    except ET.ParseError as error:
        raise ValueError(f"the response is not XML: {error}") from error


def _content(element: ET.Element) -> Any:
    children: dict[str, list[Any]] = {}
    for child in element:
        children.setdefault(child.tag.rpartition("}")[2], []).append(_content(child))
    return {name: items if items[1:] else items[0] for name, items in children.items()} or element.text or ""


def normalize(content: Mapping[str, Any]) -> dict[str, Any]:
    """Return the content as `load` returns it once a server has stored it."""
    return load(dump("Document", content))


def listed(value: Any) -> list[Any]:
    """Return the occurrences of an element that may be repeated."""
    return value if isinstance(value, list) else [value]


def items(content: Mapping[str, Any], container: str, name: str) -> list[Any]:
    """Return the elements called `name` in a container element that may be empty or missing."""
    return listed((content.get(container) or {}).get(name, []))
