---
DOCUMENTATION:
  name: deprecated_alerts
  short_description: Keep matchers on deprecated alert names working
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Extends each C(alertname) matcher that selects a renamed alert, so that it also selects the new name.
    - Handles Alertmanager matchers and C(match) mappings, PromQL label matchers, and C(eq) in Go templates.
  options:
    _input:
      description: Routes, inhibit rules, receivers, rule groups or file contents.
      type: raw
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Extend the site's routes
    ansible.builtin.debug:
      msg: "{{ alertmanager_routes | default([]) | holdfast.platform.deprecated_alerts }}"

RETURN:
  _value:
    description: The input, with extended matchers.
    type: raw
