---
DOCUMENTATION:
  name: prometheus_rule_files
  short_description: Prepare Prometheus rule files for a host
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Copies a plain rule file unchanged, and extracts the groups of PrometheusRule objects.
  positional: directory
  options:
    _input:
      description: The files, as returned by P(holdfast.platform.documents#lookup) with C(format=text).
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
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ query('holdfast.platform.documents', 'rules/*.yml', format='text')
        | holdfast.platform.prometheus_rule_files('/etc/rules') }}

RETURN:
  _value:
    description: The files by path, in the format that M(holdfast.platform.bundle) expects.
    type: dict
