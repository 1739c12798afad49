---
DOCUMENTATION:
  name: unreserved
  short_description: Reject site settings that override a setting that the role reserves
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Returns the settings unchanged if none of them conflicts with a value that the role must set itself.
    - Otherwise fails with the names of all conflicting settings. Values are not shown, because some are secrets.
  positional: variable, own
  options:
    _input:
      description: The site's settings by name.
      type: dict
      required: true
    variable:
      description: The name of the variable that contains the settings, for the error message.
      type: str
      required: true
    own:
      description: The settings that the role reserves, by name. Names are case-insensitive, and nested and dotted names
        are equivalent.
      type: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Reject a port override in the Redis settings
    ansible.builtin.debug:
      msg: "{{ {'maxclients': 100} | holdfast.platform.unreserved('redis_settings', {'port': 0}) }}"

RETURN:
  _value:
    description: The settings.
    type: dict
