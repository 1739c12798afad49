---
DOCUMENTATION:
  name: alertmanager_template_files
  short_description: Prepare Alertmanager template files for a host
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Assigns each file a unique path and leaves its content unchanged.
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
        {{ query('holdfast.platform.documents', 'templates/*.tmpl', format='text')
        | holdfast.platform.alertmanager_template_files('/etc/templates') }}

RETURN:
  _value:
    description: The files by path, in the format that M(holdfast.platform.bundle) expects.
    type: dict
