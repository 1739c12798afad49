---
argument_specs:
  main:
    short_description: Run an S3 object store across three zones
    version_added: 1.0.0
    description: The variables of defaults/main.yml, with their types.
    options:
      object_store_buckets:
        description: 'Buckets by name, each with `versioning` (Enabled or Suspended), `object_lock` (the default retention,
          such as {Mode: COMPLIANCE, Days: 30}), `lifecycle` (a list of S3 lifecycle rules) and `policy` (a bucket policy).
          `state: absent` deletes an empty bucket.'
        type: dict
        default: {}
      object_store_policies:
        description: IAM policy documents by name, for the users.
        type: dict
        default: {}
      object_store_users:
        description: 'Users by name, each with a `secret` (its secret access key) and `policies`. The access key ID is the
          user''s name, followed by `_a` or `_b` if the secret has `rotation: alternate`.'
        type: dict
        default: {}
      object_store_members:
        description: Hosts of the object store, each with `name`, `address` and `zone`. Defaults to the group `object_store`.
        type: list
        elements: dict
      object_store_port:
        description: HTTPS port of the S3 API.
        type: int
        default: 8333
      object_store_volume_size:
        description: Size at which a volume file is full, in MiB or with a unit. Each bucket reserves three volumes, with
          two replicas each, at its first write.
        type: raw
        default: 1024
      object_store_version:
        description: Exact SeaweedFS release, quoted, such as "4.53". If empty, the lock file decides. A member with data
          keeps its version until an upgrade.
        type: str
        default: ''
      object_store_mirror_url:
        description: URL of a web server that serves the mirror directory. If empty, the controller uploads the binary.
        type: str
        default: ''
      object_store_remove_member:
        description: Member that `remove` removes from the cluster, whether running or dead. Set by `holdfast remove HOST`.
        type: str
        default: remove_host | default('')
      object_store_remove_timeout:
        description: Timeout for copying the removed member's volumes, in seconds or with a unit such as 12h.
        type: raw
        default: 3600
      object_store_rotation_drain:
        description: Time for which an old access key stays valid after the applications have received the new one, in seconds
          or with a unit such as 1h.
        type: raw
        default: 10
      object_store_rotation_phase:
        description: Phase that the `rotate` operation performs; playbooks/rotate.yml sets it.
        type: str
        default: rotation_phase | default('added')
      object_store_rotation_take_over:
        description: Whether to break the lock of a rotation whose controller is known to be dead; `holdfast rotate SECRET
          -e rotate_take_over=true` sets it.
        type: bool
        default: false
  verify:
    short_description: Check the object store's servers, replicas and access control
    description: Read-only. Takes the variables of the entry point main.
    options: {}
  rotate:
    short_description: Rotate the access keys and passwords of the object store
    description: Takes the variables of the entry point main. Safe to rerun.
    options: {}
  upgrade:
    short_description: Upgrade SeaweedFS to the site's version
    description: Takes the variables of the entry point main. Restarts one member at a time, the leader last.
    options: {}
  remove:
    short_description: Remove a member from the object store
    description: Takes the variables of the entry point main. The member may be dead, but must still be in the inventory.
    options: {}
