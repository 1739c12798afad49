---
# Buckets and users
# -----------------
# Buckets by name, each with `versioning` (Enabled or Suspended), `object_lock` (the default retention, such as {Mode: COMPLIANCE, Days: 30}),
# `lifecycle` (a list of S3 lifecycle rules) and `policy` (a bucket policy). `state: absent` deletes an empty bucket.
object_store_buckets: {}

# IAM policy documents by name, for the users.
object_store_policies: {}

# Users by name, each with a `secret` (its secret access key) and `policies`. The access key ID is the user's name, followed by `_a` or `_b` if the
# secret has `rotation: alternate`.
object_store_users: {}

# Members
# -------
# Hosts of the object store, each with `name`, `address` and `zone`. Defaults to the group `object_store`.
object_store_members: "{{ lookup('holdfast.platform.hosts', 'object_store') }}"

# HTTPS port of the S3 API.
object_store_port: "{{ lookup('holdfast.platform.port', 'object_store', 's3') }}"

# Size at which a volume file is full, in MiB or with a unit. Each bucket reserves three volumes, with two replicas each, at its first write.
object_store_volume_size: 1024

# Binary source
# -------------
# Exact SeaweedFS release, quoted, such as "4.53". Set it in group_vars/all. If empty, the lock file decides.
# A member with data keeps its version until an upgrade.
object_store_version: ""

# URL of a web server that serves the mirror directory. If empty, the controller uploads the binary.
object_store_mirror_url: ""

# Removal
# -------
# Member that `remove` removes from the cluster, whether running or dead. Set by `holdfast remove HOST`.
object_store_remove_member: "{{ remove_host | default('') }}"

# Timeout for copying the removed member's volumes, in seconds or with a unit such as 12h.
object_store_remove_timeout: 3600

# Rotation
# --------
# Time for which an old access key stays valid after the applications have received the new one, in seconds or with a unit such as 1h.
object_store_rotation_drain: 10

# Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
object_store_rotation_phase: "{{ rotation_phase | default('added') }}"

# Whether to break the lock of a rotation whose controller is known to be dead; `holdfast rotate SECRET -e rotate_take_over=true` sets it.
object_store_rotation_take_over: "{{ rotate_take_over | default(false) }}"
