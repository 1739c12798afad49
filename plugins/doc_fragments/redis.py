# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Connection options for the members of a Redis cluster."""

    DOCUMENTATION = r"""
options:
  members:
    description: Address (C(host:port)) of each server, by member name.
    type: dict
    required: true
  sentinels:
    description: Address (C(host:port)) of each Sentinel, by member name.
    type: dict
    required: true
  cluster:
    description: Master name under which the Sentinels monitor the cluster.
    type: str
    required: true
  ca:
    description: File with the CAs that sign the members' certificates.
    type: path
    required: true
  user:
    description: User to authenticate as.
    type: str
    required: true
  passwords:
    description: Candidate passwords of the user. During a rotation, there are two.
    type: list
    elements: str
    required: true
  topology:
    description: V(sentinel) for one primary with replicas, monitored by Sentinels. V(cluster) for Redis Cluster.
    type: str
    choices: [sentinel, cluster]
    default: sentinel
  zones:
    description: Zone of each member, by name. Used with Redis Cluster.
    type: dict
    default: {}
  replicas:
    description: Minimum number of replicas for each shard.
    type: int
    default: 1
"""

    # Additional options of the modules that manage a member.
    MEMBER = r"""
options:
  name:
    description: This member's name.
    type: str
    required: true
  here:
    description: Local addresses of this host's server and Sentinel.
    type: dict
    required: true
    suboptions:
      server:
        description: Address of the server, as C(host:port).
        type: str
        required: true
      sentinel:
        description: Address of the Sentinel, as C(host:port).
        type: str
        required: true
  directories:
    description: Data directories of the server and the Sentinel.
    type: dict
    required: true
    suboptions:
      server:
        description: The server's directory.
        type: path
        required: true
      sentinel:
        description: The Sentinel's directory.
        type: path
        required: true
  users:
    description: The complete list of users. All other users are deleted.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The user's name.
        type: str
        required: true
      passwords:
        description: All accepted passwords. A user without a password exists but cannot log in.
        type: list
        elements: str
        required: true
      commands:
        description:
          - Command rules on the servers, in C(ACL SETUSER) syntax. If empty, the user is not created on the servers.
        type: list
        elements: str
        default: []
      keys:
        description: Patterns of the keys that the user can access.
        type: list
        elements: str
        default: []
      channels:
        description: Patterns of the Pub/Sub channels that the user can access.
        type: list
        elements: str
        default: []
      discovery:
        description: Command rules on the Sentinels. If empty, the user is not created on the Sentinels.
        type: list
        elements: str
        default: []
  watch:
    description: Monitoring settings of the Sentinels.
    type: dict
    required: true
    suboptions:
      quorum:
        description: Number of Sentinels that must agree that the primary is down.
        type: int
        required: true
      down_after:
        description: Milliseconds without a reply before a Sentinel considers a member down.
        type: int
        required: true
      failover_timeout:
        description: Timeout for the steps of a failover, in milliseconds.
        type: int
        required: true
      user:
        description: User that the Sentinels use to authenticate to servers and to other Sentinels.
        type: str
        required: true
      password:
        description: The user's password.
        type: str
        required: true
"""
