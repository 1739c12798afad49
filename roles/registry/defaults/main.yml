---
# Content
# -------
# Container images. Each is a reference that the members copy from upstream, or a mapping with a reference in `name` and, in `archive`, the path of a
# docker-archive or OCI archive on the controller. Relative paths start at the inventory directory.
registry_images: []

# Packaged Helm charts (.tgz) on the controller, as paths or glob patterns. Relative paths start at the inventory directory.
registry_charts: []

# Users
# -----
# Users that may push, by name, each with a `secret`. Several members can have users only if `registry_storage` selects the object store.
registry_users: {}

# Time for which a user's old password stays valid after the applications have received the new one, in seconds or with a unit such as 10m.
registry_rotation_drain: 30

# Members
# -------
# Hosts that run the registry, each with `name`, `address` and `zone`. Defaults to the group `registry`.
registry_members: "{{ lookup('holdfast.platform.hosts', 'registry') }}"

# If empty, each member has its own content in /var/lib/docker-registry. {object_store: BUCKET} selects a bucket of the site's object store.
registry_storage: {}
