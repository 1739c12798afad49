---
DOCUMENTATION:
  name: elasticsearch_objects
  short_description: Merge Elasticsearch objects of one kind from a variable and from files
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Returns the objects in the format of M(holdfast.platform.elasticsearch_state). Cluster settings are flattened to
      dotted names, and repositories are validated.
    - A file holds either the body of one C(PUT) request, and is named after its object, or the response of a C(GET)
      request, with any number of objects.
  positional: kind, documents
  options:
    _input:
      description: The objects by name.
      type: dict
      required: true
    kind:
      description: The option of M(holdfast.platform.elasticsearch_state) that takes the objects.
      type: str
      required: true
    documents:
      description: Files, as P(holdfast.platform.documents#lookup) returns them.
      type: list
      elements: dict
      default: []
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show all ingest pipelines
    ansible.builtin.debug:
      msg: "{{ {} | holdfast.platform.elasticsearch_objects('pipelines', files) }}"
    vars:
      files: "{{ query('holdfast.platform.documents', 'files/*.json') }}"

RETURN:
  _value:
    description: The bodies by name.
    type: dict
