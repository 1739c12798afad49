---
DOCUMENTATION:
  name: runbook_links
  short_description: Point the runbook links of the collection's alerts at another page
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Keeps the anchor of each link, and leaves links to other pages alone.
  positional: url
  options:
    _input:
      description: Prometheus rule groups.
      type: list
      elements: dict
      required: true
    url:
      description: The URL of the page. An empty string removes the links.
      type: str
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ lookup('holdfast.platform.catalog', 'alert_rules')
        | holdfast.platform.runbook_links('https://wiki.example.org/alerts') }}

RETURN:
  _value:
    description: The rule groups.
    type: list
    elements: dict
