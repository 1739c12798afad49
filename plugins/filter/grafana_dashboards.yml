---
DOCUMENTATION:
  name: grafana_dashboards
  short_description: Convert dashboards to Grafana's JSON model
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Each dashboard has variables to select zones and, if there are several, a Prometheus server.
  positional: directory
  options:
    _input:
      description: The dashboards, from the view V(dashboards) of P(holdfast.platform.catalog#lookup).
      type: list
      elements: dict
      required: true
    directory:
      description: The directory for the files on the host.
      type: str
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the files
    ansible.builtin.debug:
      msg: >-
        {{ lookup('holdfast.platform.catalog', 'dashboards') | holdfast.platform.grafana_dashboards('/srv/dashboards') }}

RETURN:
  _value:
    description:
      - One file per dashboard, in the format that P(holdfast.platform.bundle#module) expects. Grafana reloads changed
        files automatically.
    type: dict
    sample: {/srv/dashboards/site.json: {effect: none, content: '{"uid": "holdfast-site"}'}}
