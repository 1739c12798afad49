---
DOCUMENTATION:
  name: grafana_dashboard_files
  short_description: Prepare exported Grafana dashboards for provisioning
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Resolves the Prometheus data sources and constants under C(__inputs), and rejects duplicate UIDs and titles.
  positional: directory, datasource
  options:
    _input:
      description: The files, as returned by P(holdfast.platform.documents#lookup).
      type: list
      elements: dict
      required: true
    directory:
      description: The directory for the files on the host.
      type: str
      required: true
    datasource:
      description: The UID of the Prometheus data source.
      type: str
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ query('holdfast.platform.documents', 'dashboards/*.json')
        | holdfast.platform.grafana_dashboard_files('/srv/dashboards', 'prometheus-watch-a1') }}

RETURN:
  _value:
    description: The files by path, in the format that M(holdfast.platform.bundle) expects.
    type: dict
