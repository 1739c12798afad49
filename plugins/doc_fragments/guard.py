# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """The option of every module that stops members of a cluster."""

    DOCUMENTATION = r"""
options:
  guard:
    description:
      - The cluster that this member belongs to. Before stopping the member, the module acquires the cluster lock and
        checks that the cluster tolerates losing it.
    type: dict
    suboptions:
      kind:
        description:
          - The type of service to check, such as V(etcd). V(redis_shards) is a Redis Cluster. V(replicas) is any
            service with identical members; see P(holdfast.platform.guard#lookup).
        type: str
        required: true
      hooks:
        description:
          - The fully qualified name of the module that brings the guard of this kind, for your own services. The task
            then runs in that module.
        type: str
        default: ""
      name:
        description: This member's name in the cluster.
        type: str
        required: true
      members:
        description:
          - The base URL of each member's API (the etcd client API, Patroni or RabbitMQ management), by member name.
            For Redis, the C(host:port) of the server. For V(replicas), a URL that returns status 200 while the member
            is ready.
        type: dict
        required: true
      access:
        description: Credentials for querying the members.
        type: dict
        required: true
        suboptions: &login
          ca:
            description: Path to the CA certificates used to verify server certificates.
            type: path
            required: true
          certificate:
            description: Path to the client certificate.
            type: path
            required: true
          key:
            description: Path to the private key of the client certificate.
            type: path
            required: true
          user:
            description: User to authenticate as. Empty if the certificate is enough, as for the etcd of Kubernetes.
            type: str
            default: ""
          password:
            description: The user's password. For Consul, a management token. For Vault, a secret ID.
            type: str
            default: ""
      lock:
        description:
          - The location of the cluster lock in etcd. Its lease ends with the process that holds it.
          - Without a lock, the play must process one member at a time.
        type: dict
        suboptions:
          <<: *login
          endpoints:
            description: Base URLs of the etcd members.
            type: list
            elements: str
            required: true
          prefix:
            description: Prefix of the lock's keys, with a trailing slash. The user needs write permission on it.
            type: str
            required: true
      controller:
        description:
          - Identifies this run (P(holdfast.platform.controller#lookup)). Hosts of the same run wait for each other. If
            another run holds the lock, the module waits as long as a dead run could hold it, and then fails.
        type: str
        default: ""
      lag:
        description: Maximum lag of a standby behind the leader, in bytes of WAL or of the Redis replication stream.
        type: int
        default: 16777216
      sentinels:
        description: For Redis, the C(host:port) of each Sentinel, by member name.
        type: dict
        default: {}
      cluster:
        description: For Redis, the name under which the Sentinels monitor the cluster.
        type: str
        default: ""
      zones:
        description: For Redis Cluster, the zone of each member, by member name.
        type: dict
        default: {}
      servers:
        description:
          - For Kubernetes, the base URL of each control plane's API server, by member name. No member is stopped while
            another API server is not ready.
          - For RabbitMQ, the node name of each member, by member name.
          - For the object store, the ports of each member's C(volume), C(filer) and C(s3) servers.
        type: dict
        default: {}
      unseal_keys:
        description: For Vault, the sets of key shares that may unseal a member, each as one space-separated string.
        type: list
        elements: str
        default: []
      program:
        description:
          - For V(replicas), a check command that the service provides on this member. It prints one line per reason
            why the member cannot be stopped now. After a start, it is repeated until it prints nothing.
        type: list
        elements: str
        default: []
"""
