---
DOCUMENTATION:
  name: grafana_ini
  short_description: Render grafana.ini
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Quotes values that Grafana would truncate at C(#) or C(;), joins lists with commas, and rejects line breaks.
  positional: settings
  options:
    _input:
      description: The default settings, by section.
      type: dict
      required: true
    settings:
      description: The settings to merge over the defaults, as in C(grafana_settings).
      type: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ {'smtp': {'enabled': true}} | holdfast.platform.grafana_ini({'smtp': {'user': 'shop'}}) }}

RETURN:
  _value:
    description: The content of the file.
    type: str
