---
DOCUMENTATION:
  name: pg_hba
  short_description: Render the lines of pg_hba.conf
  version_added: 0.1.0
  description:
    - Converts a list of rules into aligned lines, one per source, in input order.
    - Rejects rules that would send a password or a session over the network unencrypted.
  options:
    _input:
      description:
        - The rules. Keys are V(type) (V(local), V(hostssl), or V(host) and V(hostnossl) for V(reject) only; default
          V(hostssl)), V(database) and V(user) (a name or a list; default V(all)), V(sources) (addresses and networks;
          not with V(local)), V(method) (V(scram-sha-256), V(cert), V(peer), V(reject); default V(scram-sha-256)),
          V(options) (a mapping).
      type: list
      elements: dict
      required: true
  author:
    - Holdfast founders (@holdfast)
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Show the lines
    ansible.builtin.debug:
      msg: "{{ rules | holdfast.platform.pg_hba }}"
    vars:
      rules:
        - {type: local, user: postgres, method: peer}
        - {database: replication, user: replicator, sources: [10.77.1.11, 10.77.2.11]}
        - {database: all, user: all, sources: [10.77.0.0/16]}
  # local    all          postgres                     peer
  # hostssl  replication  replicator  10.77.1.11/32    scram-sha-256
  # hostssl  replication  replicator  10.77.2.11/32    scram-sha-256
  # hostssl  all          all         10.77.0.0/16     scram-sha-256

RETURN:
  _value:
    description: The lines of C(pg_hba.conf).
    type: list
    elements: str
