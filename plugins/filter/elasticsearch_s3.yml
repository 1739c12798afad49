---
DOCUMENTATION:
  name: elasticsearch_s3
  short_description: Get the Elasticsearch configuration for snapshots in S3 buckets
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Each bucket gets an S3 client and a snapshot repository with its name.
  options:
    _input:
      description:
        - The buckets by name, as P(holdfast.platform.offsite#lookup) returns them, optionally with C(readonly).
        - Empty ones are ignored.
      type: dict
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the repository for the off-site bucket
    ansible.builtin.debug:
      msg: "{{ ({'offsite': bucket} | holdfast.platform.elasticsearch_s3).repositories }}"
    vars:
      bucket: "{{ lookup('holdfast.platform.offsite', 'elasticsearch') }}"

RETURN:
  _value:
    description: The C(settings), the secret C(keystore) entries, the C(repositories), and the C(cas) as PEM texts.
    type: dict
