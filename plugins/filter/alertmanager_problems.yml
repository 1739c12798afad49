---
DOCUMENTATION:
  name: alertmanager_problems
  short_description: Find undefined names in the variables of the alertmanager role
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Checks the receivers and time intervals that routes refer to, and the templates that receivers call.
  positional: routes, time_intervals, heartbeat, templates
  options:
    _input:
      description: The receivers.
      type: list
      elements: dict
      required: true
    routes:
      description: The routes.
      type: list
      elements: dict
      required: true
    time_intervals:
      description: The time intervals.
      type: list
      elements: dict
      required: true
    heartbeat:
      description: The name of the heartbeat receiver, or an empty string.
      type: str
      required: true
    templates:
      description: The content of all template files. If omitted, templates are not checked.
      type: list
      elements: str
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'name': 'oncall'}] | holdfast.platform.alertmanager_problems([{'receiver': 'chat'}], [], '') }}

RETURN:
  _value:
    description: A message for each problem.
    type: list
    elements: str
